/** Puts a result into words, as a clause that it happens or that it does not. */
import type { Run } from '../../../simulator/drivers/run.ts';
import { entryAt, isSameValue } from '../../../engine/facts.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { capitalized, listInWords, plural, withVerb } from '../../../engine/words.ts';
import { nodeOf } from '../../../engine/world.ts';
import { keyEventAt } from '../analysis/events.ts';
import type { Result } from '../analysis/results.ts';
import { committedText, committedWord, decisionText, entryText } from '../display-text.ts';
import { valueInWords } from '../phrases.ts';
import { isAbort } from '../analysis/forecast.ts';

type Mood = 'does' | 'does not' | 'will' | 'would' | 'had';

/** Whether the node has the first of these entries only as part of a snapshot. */
const isSnapshot = ({ protocol, branch }: Run, { index, owner, positions }: Result): boolean =>
  positions![0]! < protocol.facts.log(nodeOf(branch.moments[index]!.world, owner!))!.first;

const isConfiguration = ({ protocol, branch }: Run, { index, positions }: Result): boolean =>
  branch.moments[index]!.world.nodes.some(
    (node) => entryAt(protocol.facts.log(node), positions![0]!)?.isConfiguration,
  );

/** What is chosen, committed, decided or stored. */
export function valueText(run: Run, result: Result): string {
  const { kind, index, owner, value, positions } = result;
  const { protocol, branch } = run;
  const moment = branch.moments[index]!;
  const { world } = moment;
  if (kind === 'decided') {
    const text = decisionText(protocol, nodeOf(world, owner!), world);
    return teachingOf(protocol).decides ? `“${text}”` : text;
  }
  if (kind === 'committed' || kind === 'applied')
    return isConfiguration(run, result)
      ? `the configuration at position ${positions![0]}`
      : committedText(protocol, moment, positions![0]!);
  if (kind !== 'stored')
    return Array.isArray(value) ? listInWords(value.map(String).sort()) : valueInWords(value);
  if (!positions) return `the value ${valueInWords(value)}`;
  if (isSnapshot(run, result)) return 'a snapshot';
  const node = nodeOf(world, owner!);
  return positions.length > 3 || !positions.every((at) => entryAt(protocol.facts.log(node), at))
    ? plural(positions.length, 'entry')
    : listInWords(positions.map((at) => entryText(protocol, node, at)));
}

/** Entries by position, because a log may hold one value twice. */
export function storedText(run: Run, result: Result): string {
  const { positions } = result;
  if (!positions || !run.protocol.commitment) return valueText(run, result);
  const [first, last] = [positions[0]!, positions.at(-1)!];
  const log = run.protocol.facts.log(nodeOf(run.branch.moments[result.index]!.world, result.owner!))!;
  const entry = entryAt(log, first);
  if (isSnapshot(run, result))
    return last < log.first ? `a snapshot that covers entry ${last}` : 'a snapshot and the entries after it';
  if (positions.length === 1)
    return `entry ${first}${entry && !entry.isConfiguration ? ` (${valueText(run, result)})` : ''}`;
  return `entries ${positions.length > 2 && last - first === positions.length - 1 ? `${first} to ${last}` : listInWords(positions.map(String))}`;
}

/** How far back a client's retry is looked for. */
const RETRY_RANGE = 20;

/** A value that is at an earlier committed position too is told apart from that one. A leader's no-op is no copy of another's. */
function committedName(run: Run, result: Result, mood: Mood): string {
  const opening = (text: string): string => (mood === 'would' ? text : capitalized(text));
  const { protocol, branch } = run;
  const { index, value, positions } = result;
  const text = valueText(run, result);
  if (isConfiguration(run, result)) return opening(text);
  const { world, history } = branch.moments[index]!;
  const log = protocol.commitment?.log(world, history);
  const isRepeated = Array.from({ length: Math.min(RETRY_RANGE, positions![0]! - 1) }).some((_, i) =>
    isSameValue(log?.at(positions![0]! - 1 - i)?.value, value),
  );
  if (!isRepeated) return text;
  const requests = branch.moments.filter(
    ({ action }) => action?.kind === 'command' && action.command === value,
  );
  if (requests.length === 1) return opening(`a second copy of ${text}`);
  // An entry that is not made has no position.
  return opening(mood === 'does not' ? `a further ${text}` : `entry ${positions![0]} (${text})`);
}

/** `results` are alike, except for their owners. */
export function resultInWords(run: Run, results: readonly Result[], mood: Mood = 'does'): string {
  const { protocol, branch } = run;
  const first = results[0]!;
  const { kind, subject, epoch, index } = first;
  const owners = results.flatMap(({ owner }) => owner ?? []).sort();
  const value = valueText(run, first);
  // In the conditional, the clause follows another.
  const opening = (text: string): string => (mood === 'would' ? text : capitalized(text));
  const is = (who: string, what: string): string =>
    `${who} ${{ does: 'is', 'does not': 'is not', will: 'will be', would: 'would be', had: 'had been' }[mood]} ${what}`;
  const does = (one: string, many: string, rest = '', who = owners): string => {
    const forms = {
      does: [one, many],
      'does not': [`does not ${many}`, `do not ${many}`],
      will: [`will ${many}`, `will ${many}`],
      would: [`would ${many}`, `would ${many}`],
      // Only a decision is told in the past, and a protocol's own verb for it describes a state.
      had: teachingOf(protocol).decides
        ? [`already ${one}`, `already ${many}`]
        : ['had already decided', 'had already decided'],
    }[mood];
    return `${withVerb(who, forms[0]!, forms[1]!)} ${rest}`.trim();
  };
  switch (kind) {
    case 'elected':
      return protocol.rotatesLeader
        ? does('becomes', 'become', 'the primary', [subject!])
        : is(subject!, 'elected');
    case 'chosen':
    case 'executed':
      return is(
        value,
        kind === 'executed' && mood === 'does not' ? 'executed by enough correct replicas' : kind,
      );
    case 'committed':
      return is(committedName(run, first, mood), committedWord(protocol, branch.moments[index]!));
    case 'installed':
      return is(opening(`view ${epoch}`), mood === 'does not' ? 'installed' : `installed with ${value}`);
    case 'excluded':
      return is(subject!, 'voted out');
    case 'lost majority':
      return mood === 'does not'
        ? does('loses', 'lose', 'the majority')
        : does('finds', 'find', 'no majority');
    case 'proposed':
      return does('proposes', 'propose', value);
    case 'decided': {
      const [one, many] =
        teachingOf(protocol).decides ??
        (keyEventAt(run, index)?.kind === 'learned' ? ['learns', 'learn'] : ['decides', 'decide']);
      return does(one, many, mood === 'does not' && one === 'decides' ? '' : value);
    }
    case 'answered':
      if (isAbort(branch.moments[index]!)) return does('gives', 'give', 'up');
      return (first.value as readonly string[])[0] === 'completed'
        ? does(
            'finishes its operation',
            owners.length > 1 ? 'finish their operations' : 'finish its operation',
          )
        : does('gets', 'get', 'a reply');
    case 'stored':
      return does('stores', 'store', storedText(run, first));
    case 'applied':
      return does('learns', 'learn', `that ${value} is ${committedWord(protocol, branch.moments[index]!)}`);
    case 'joined':
      return does('joins', 'join', `${protocol.epoch} ${epoch}`);
    case 'deposed':
      return does('steps', 'step', 'down');
    case 'recovered':
      return does('recovers', 'recover');
    case 'suspected':
      return does('suspects', 'suspect', first.value === undefined ? subject : `${subject} for good`);
    case 'trusted':
      return does('trusts', 'trust', `${subject} again`);
  }
}
