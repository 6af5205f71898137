/** Condenses one round of a stalled run into a few steps. Events that differ only in their node become one step. */
import type { Protocol } from '../../../../engine/protocol.ts';
import { listInWords } from '../../../../engine/words.ts';
import type { RoundStep } from '../search-types.ts';
import { eventsOf, nodesIn, type RoundEvent, sendersIn, type StalledRound } from './round-events.ts';

const MOST_STEPS = 6;

/** If a round has too many steps, the last of these kinds are left out first. */
const IMPORTANCE: readonly RoundEvent['kind'][] = [
  'elected',
  'deposed',
  'starts',
  'lost',
  'refused',
  'timer',
  'ignored',
  'handled',
];

/** The sentence for events that have the same sentence when taken alone, or for all losses. */
function sentenceOf({ epoch: word }: Protocol, group: readonly RoundEvent[]): string {
  const event = group[0]!;
  const nodes = nodesIn(group);
  const who = listInWords(nodes);
  const verb = (stem: string): string => (nodes.length > 1 ? stem : `${stem}s`);
  switch (event.kind) {
    case 'starts': {
      const { epoch } = event;
      const short = group.every((one) => one.kind === 'starts' && one.isShort) ? ' without a quorum' : '';
      return `${who} ${verb('time')} out${short} and ${epoch === undefined ? `${verb('ask')} for votes` : `${verb('start')} ${word} ${epoch}`}.`;
    }
    case 'elected':
      return `${who} ${verb('become')} the ${event.title}${event.epoch === undefined ? '' : ` of ${word} ${event.epoch}`}.`;
    case 'deposed':
      return event.from === undefined
        ? `${who} ${verb('step')} down when the ${event.name} timer expires.`
        : `${who} ${verb('receive')} ${event.name} from ${event.from} and ${verb('step')} down.`;
    case 'timer':
      return `The ${event.name} timer expires at ${who}, which ${verb('send')} ${listInWords(event.sends) || 'nothing'}.`;
    case 'lost': {
      const senders = sendersIn(group);
      const what = group.every(({ name }) => name === event.name) ? event.name : undefined;
      const links = new Set(group.map((one) => `${sendersIn([one])[0]} ${one.node}`));
      if (links.size < senders.length * nodes.length) return `Some messages to ${who} are lost.`;
      return `${what ?? 'Messages'} from ${listInWords(senders)} ${what ? 'does' : 'do'} not reach ${who}.`;
    }
    case 'refused':
      return `${who} ${verb('reject')} ${event.name}.`;
    case 'ignored':
      return `${event.name} changes nothing at ${who}.`;
    case 'handled':
      return `${who} ${verb('receive')} ${event.name}.`;
  }
}

/** Where nodes compete to lead, only the events that bear on that matter. */
function keyEventsOf(round: StalledRound): readonly RoundEvent[] {
  const { events } = round;
  const [leader] = eventsOf(round, 'elected');
  const starts = eventsOf(round, 'starts');
  if (leader === undefined && starts.length === 0) {
    const refusals = eventsOf(round, 'refused');
    return round.raisesEpoch && refusals.length > 0 ? refusals : events;
  }
  return events.filter((event) => {
    switch (event.kind) {
      case 'elected':
        return true;
      case 'deposed':
        return leader === undefined || event.node === leader.node;
      case 'lost':
        return leader === undefined || event.from === leader.node;
      case 'starts':
        return (event.epoch ?? Infinity) > (leader?.epoch ?? -Infinity);
      case 'refused':
        return leader === undefined && starts.some(({ node }) => node === event.from);
      case 'timer':
        return false;
      default:
        return (
          leader === undefined &&
          starts.some(({ node, sends }) => node === event.from && sends.includes(event.name))
        );
    }
  });
}

/** The steps, each shown as late as its sentence needs without turning the time back for the next one. */
function stepsOf(protocol: Protocol, groups: readonly (readonly RoundEvent[])[]): readonly RoundStep[] {
  return groups.reduceRight<readonly RoundStep[]>((later, group) => {
    const says = sentenceOf(protocol, group);
    const moments = group.map(({ index }) => index);
    const complete = moments.find((_, i) => sentenceOf(protocol, group.slice(0, i + 1)) === says)!;
    const shown =
      moments.findLast((at) => at <= complete && at < (later[0]?.shown ?? Infinity)) ?? moments[0]!;
    return [{ index: moments[0]!, moments, shown, says }, ...later];
  }, []);
}

export function summaryOf(protocol: Protocol, round: StalledRound): readonly RoundStep[] {
  const groups = new Map<string, RoundEvent[]>();
  for (const event of keyEventsOf(round)) {
    const key =
      event.kind === 'lost'
        ? event.kind
        : sentenceOf(protocol, [{ ...event, node: '', ...(event.kind === 'starts' && { isShort: false }) }]);
    groups.set(key, [...(groups.get(key) ?? []), event]);
  }
  const all = [...groups.values()];
  const rank = ([event]: readonly RoundEvent[]): number => IMPORTANCE.indexOf(event!.kind);
  const kept = all.toSorted((a, b) => rank(a) - rank(b)).slice(0, MOST_STEPS);
  return stepsOf(
    protocol,
    all.filter((group) => kept.includes(group)),
  );
}
