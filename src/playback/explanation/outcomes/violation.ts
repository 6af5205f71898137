/** Explains a violation by the rule that is off, or the assumption that the run exceeds. */
import type { Run } from '../../../simulator/drivers/run.ts';
import type { Action } from '../../../engine/action.ts';
import type { Violation } from '../../../engine/property.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { listInWords, plural, withVerb } from '../../../engine/words.ts';
import { type NodeId, nodeOf } from '../../../engine/world.ts';
import { explainedEventAt } from '../../../simulator/timeline/evidence.ts';
import { endOf, runStart } from '../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { shownBound } from '../display-text.ts';
import { messagesAt, pictureOf } from '../evidence-picture.ts';
import { explainKeyEvent } from '../answers/step.ts';
import type { Explanation } from '../explanation.ts';
import { asClause, asSentence, boundInWords, capitalized, sentences, weakeningInWords } from '../phrases.ts';

/** `past` ends with the violation. */
type Cause = (
  run: Run,
  past: readonly Moment[],
  violation: Violation,
  hidden: readonly string[],
) => string | false | undefined;

const targetsOf = (past: readonly Moment[], ...kinds: readonly Action['kind'][]): readonly NodeId[] => [
  ...new Set(
    past.flatMap(({ action }) =>
      action && kinds.includes(action.kind) && 'node' in action ? (action.node ?? []) : [],
    ),
  ),
];

const rulesOff =
  (isKnownCause: boolean): Cause =>
  ({ protocol }, past, { property }, hidden) => {
    const { world } = past.at(-1)!;
    const earlier = past.flatMap(({ action }) =>
      action?.kind === 'switch' && !action.on ? action.rule : [],
    );
    const off = [
      ...new Set([...world.off, ...world.nodes.flatMap(({ faults }) => faults?.off ?? []), ...earlier]),
    ].filter((id) => protocol.switches[id]!.breaks.some((broken) => !isKnownCause || broken === property));
    return (
      off.length > 0 &&
      `${isKnownCause ? 'The cause is' : 'This run uses'} ${weakeningInWords(protocol, off, hidden)}`
    );
  };

/** In synchronous rounds, silence cannot be told from a lie, so crashes and lost messages count toward the bound. */
const boundExceeded: Cause = ({ protocol }, past) => {
  const { world } = past.at(-1)!;
  const { hasTraitors } = teachingOf(protocol);
  const bound = shownBound(protocol, past.at(-1)!);
  if (!bound || bound.holds || world.off.length > 0) return false;
  const traitors = Object.keys(world.byzantine);
  const stopped = targetsOf(past, 'crash', 'pause').filter((id) => !traitors.includes(id));
  const unheard = [
    ...new Set(past.flatMap((one) => (endOf(one) === 'lost' ? one.message!.from : []))),
  ].filter((id) => ![...traitors, ...stopped].includes(id));
  const count = traitors.length + stopped.length + unheard.length;
  if (count === traitors.length || !hasTraitors)
    return `${traitors.length > 0 && hasTraitors ? `${withVerb(traitors, 'is a traitor', 'are traitors')}. ` : ''}The run exceeds what the algorithm promises: ${asClause(boundInWords(bound))}`;
  const faults = sentences(
    traitors.length > 0 && `${traitors.length > 1 ? 'the traitors' : 'the traitor'} ${listInWords(traitors)}`,
    stopped.length > 0 && `the crash of ${listInWords(stopped)}`,
    unheard.length > 0 && `the lost messages of ${listInWords(unheard.sort())}`,
  );
  const verb = faults.length === 1 && stopped.length > 0 ? 'counts' : 'count';
  return `${capitalized(listInWords(faults))} ${verb} as ${plural(count, 'fault')}, because a missing message can mislead just like a lie. ${boundInWords(bound)}`;
};

const tooManyByzantine: Cause = ({ protocol }, past) => {
  const { world } = past.at(-1)!;
  if (shownBound(protocol, past.at(-1)!)) return false;
  const tamperers = past.flatMap(({ action, message }) => (action?.kind === 'tamper' ? message!.from : []));
  const liars = [
    ...new Set([...Object.keys(world.byzantine), ...targetsOf(past, 'turn', 'forge'), ...tamperers]),
  ].filter((id) => nodeOf(world, id).kind !== 'client');
  const tolerated = protocol.tolerates?.(world.setup);
  if (liars.length <= (tolerated ?? 0)) return false;
  const servers = world.nodes.filter(({ kind }) => kind !== 'client').length;
  return `${withVerb(liars, 'is', 'are')} Byzantine, and ${tolerated === undefined ? 'the protocol assumes that nodes may stop but never lie' : `${servers} replicas tolerate ${tolerated === 0 ? 'no such fault' : `only ${plural(tolerated, 'such fault')}`}`}.`;
};

const unsyncedDisk: Cause = (_, past) => {
  const forgetful = targetsOf(
    past.filter(
      ({ action, world }) =>
        action?.kind === 'crash' && nodeOf(world, action.node).faults?.synced !== undefined,
    ),
    'crash',
  );
  return (
    forgetful.length > 0 &&
    `The protocol assumes that whatever a node has acknowledged is on its disk, but ${listInWords(forgetful)} replied before fsync and then crashed.`
  );
};

const wrongClock: Cause = ({ protocol }, past) => {
  const {
    nodes,
    setup: { options },
  } = past.at(-1)!.world;
  const drifting = nodes.filter(({ faults }) => faults?.clock ?? faults?.pausedAt).map(({ id }) => id);
  const hasLease = Number(options.lease) > 0 || Object.values(options).includes('lease');
  if (!hasLease && !protocol.inRounds) return false;
  const assumption = `${hasLease ? 'A lease assumes' : 'Synchronous rounds assume'} that all clocks run at about the same rate`;
  if (drifting.length > 0)
    return `${assumption}, but that of ${listInWords(drifting)} stood still or drifted.`;
  const early = targetsOf(
    past.filter(({ by }) => by === 'user'),
    'fire',
  );
  return hasLease && early.length > 0 && `${assumption}, but a timer of ${listInWords(early)} fired early.`;
};

const lostMessages: Cause = ({ protocol }, past) => {
  const { assumes } = teachingOf(protocol);
  const { length } = past.filter((one) => endOf(one) === 'lost');
  return (
    assumes !== undefined &&
    length > 0 &&
    `${assumes} Here ${plural(length, 'message was', 'messages were')} lost.`
  );
};

/** Either may be to blame, so both are named. */
const lostWithRuleOff: Cause = (...run) => {
  const both = sentences(lostMessages(...run), rulesOff(false)(...run));
  return both.length > 1 && both.join(' ');
};

const lateMessages: Cause = ({ protocol }, past) => {
  const late =
    protocol.inRounds &&
    past.find(
      ({ action }) => action?.kind === 'delay' || action?.kind === 'slow' || action?.kind === 'network',
    );
  const which = late?.message
    ? `one from ${late.message.from} to ${late.message.to} was delayed`
    : 'the network was slower than that';
  return late && `The algorithm assumes that every message arrives within its round, but ${which}.`;
};

const commanded: Cause = ({ protocol }, past) =>
  past.at(-1)!.action?.kind === 'command' &&
  teachingOf(protocol).idle !== undefined &&
  'No algorithm is running: the process did as it was told.';

const knownFlaw: Cause = ({ protocol }, _, { property }) =>
  protocol.unsafe?.includes(property) &&
  'No assumption is exceeded: this is a known flaw of the published protocol.';

const CAUSES = [
  lostWithRuleOff,
  rulesOff(true),
  boundExceeded,
  tooManyByzantine,
  unsyncedDisk,
  wrongClock,
  rulesOff(false),
  lostMessages,
  lateMessages,
  commanded,
  knownFlaw,
];

/** `index` is the moment of the violation. A `hidden` property has not been introduced, so it is not named. */
export function explainViolation(
  run: Run,
  index: number,
  violation: Violation,
  hidden: readonly string[] = [],
): Explanation {
  const { protocol, branch } = run;
  const past = branch.moments.slice(runStart(branch, index), index + 1);
  const property = protocol.properties[violation.property];
  const name = property?.name ?? violation.property;
  const [cause] = sentences(...CAUSES.map((one) => one(run, past, violation, hidden)));
  const evidence = explainedEventAt(protocol, branch, index)?.evidence ?? past.slice(-1);
  const actor = past.at(-1)!.fired[0]?.node;
  const missed = protocol.inRounds
    ? past.filter((one) => endOf(one) === 'lost' && one.message!.to === actor)
    : [];
  return {
    kind: 'violated',
    headline: hidden.includes(violation.property)
      ? 'Safety is violated'
      : `${/^No |,|s$/.test(name.replace(/ness$/, '')) ? `“${name}”` : name} is violated`,
    reasons: sentences(
      asSentence(violation.says),
      cause ??
        'No rule is switched off, and Parley finds no exceeded assumption, so the protocol itself allows this run.',
      // How the missing messages led to the wrong result.
      missed.length > 0 && explainKeyEvent(run, index)?.reasons[0],
    ),
    rule: property && { says: property.says, cite: property.cite, step: undefined },
    subject: pictureOf(index, {
      messages: messagesAt(branch, [...evidence, ...missed], protocol.inRounds),
      nodes: violation.nodes.map((node) => ({ node })),
    }),
  };
}
