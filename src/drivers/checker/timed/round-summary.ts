/** Condenses one round of a stalled run into a few steps. Events that differ only in their node become one step. */
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords } from '../../../engine/words.ts';
import type { RoundStep } from '../search-types.ts';
import { eventsOf, nodesIn, type RoundEvent, type StalledRound } from './round-events.ts';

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

/** The sentence for events that have the same sentence when taken alone, or that are losses at the same node. */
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
      return `${who} ${verb('become')} the leader${event.epoch === undefined ? '' : ` of ${word} ${event.epoch}`}.`;
    case 'deposed':
      return event.from === undefined
        ? `${who} ${verb('step')} down when the ${event.name} timer expires.`
        : `${who} ${verb('receive')} ${event.name} from ${event.from} and ${verb('step')} down.`;
    case 'timer':
      return `The ${event.name} timer expires at ${who}, which ${verb('send')} ${listInWords(event.sends) || 'nothing'}.`;
    case 'lost': {
      const senders = listInWords(
        [...new Set(group.flatMap((one) => (one.kind === 'lost' ? one.from : [])))].sort(),
      );
      return group.every(({ name }) => name === event.name)
        ? `${event.name} from ${senders} does not reach ${who}.`
        : `Messages from ${senders} do not reach ${who}.`;
    }
    case 'refused':
      return `${who} ${verb('reject')} ${event.name}.`;
    case 'ignored':
      return `${event.name} changes nothing at ${who}.`;
    case 'handled':
      return `${who} ${verb('receive')} ${event.name}.`;
  }
}

/** Where leaders or epochs change, only the events that bear on that matter. */
function keyEventsOf(round: StalledRound): readonly RoundEvent[] {
  const { events, raisesEpoch } = round;
  if (!raisesEpoch) return events;
  const [leader] = eventsOf(round, 'elected');
  const starters = nodesIn(events.filter(({ kind }) => kind === 'starts'));
  return events.filter((event) => {
    if (event.kind === 'deposed') return leader === undefined || event.node === leader.node;
    if (event.kind === 'lost') return leader === undefined || event.from === leader.node;
    if (event.kind === 'starts') return (event.epoch ?? Infinity) > (leader?.epoch ?? -Infinity);
    if (event.kind === 'refused') return leader === undefined && starters.includes(event.from);
    if (event.kind === 'timer' || event.kind === 'ignored') return false;
    return event.kind !== 'handled' || starters.length === 0;
  });
}

export function summaryOf(protocol: Protocol, round: StalledRound): readonly RoundStep[] {
  const groups = new Map<string, RoundEvent[]>();
  for (const event of keyEventsOf(round)) {
    const key =
      event.kind === 'lost'
        ? event.node
        : sentenceOf(protocol, [{ ...event, node: '', ...(event.kind === 'starts' && { isShort: false }) }]);
    groups.set(key, [...(groups.get(key) ?? []), event]);
  }
  const all = [...groups.values()];
  const rank = ([event]: readonly RoundEvent[]): number => IMPORTANCE.indexOf(event!.kind);
  const kept = all.toSorted((a, b) => rank(a) - rank(b)).slice(0, MOST_STEPS);
  return all
    .filter((group) => kept.includes(group))
    .map((group) => ({ index: group[0]!.index, says: sentenceOf(protocol, group) }));
}
