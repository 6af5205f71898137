/** Says what kind of stall a run is, and why its repeating part repeats. */
import { linksInWords } from '../../../../engine/links-in-words.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { listInWords, plural } from '../../../../engine/words.ts';
import type { World } from '../../../../engine/world.ts';
import { blockageIn } from '../../../../simulator/liveness/blockage.ts';
import { shortfallInWords } from '../../../../simulator/liveness/reach-in-words.ts';
import type { StallReport } from '../search-types.ts';
import type { LastingFault } from './recovery.ts';
import { repetitionIn } from './repetition.ts';
import { roundOf } from './round-events.ts';
import { summaryOf } from './round-summary.ts';
import { causeOf } from './stall-cause.ts';
import type { Stall } from '../../../../simulator/liveness/stall.ts';

/** Enough events after a round for a client to have tried every server. */
const LATER_EVENTS = 400;

function describeLasting(lasting: LastingFault | undefined, { byzantine }: World): string {
  const faulty = Object.keys(byzantine);
  const remaining = [
    lasting?.kind === 'partial partition' && 'the partial partition',
    lasting?.kind === 'slow network' && `a latency of up to ${lasting.latencyMax} ms`,
    lasting?.kind === 'crashed node' && `the crash of ${lasting.node}`,
    faulty.length > 0 && `the Byzantine behavior of ${listInWords(faulty)}`,
  ].filter((one) => typeof one === 'string');
  const cuts =
    lasting?.kind === 'partial partition'
      ? ` No message passes ${linksInWords(lasting.links.toSorted(), Infinity)}.`
      : '';
  return remaining.length > 0
    ? `The only ${remaining.length > 1 ? 'faults that remain are' : 'fault that remains is'} ${listInWords(remaining)}.${cuts}`
    : 'No fault remains.';
}

export function explainStall(
  protocol: Protocol,
  { waiting, leaders, isIdle, moments }: Stall,
  lasting: LastingFault | undefined,
): {
  readonly says: string;
  readonly stall: StallReport;
  readonly shown: readonly [from: number, to: number];
} {
  const [first, last] = [moments[0]!, moments.at(-1)!];
  const bound = Math.round(last.world.now - first.world.now);
  const faults = describeLasting(lasting, last.world);
  const who = listInWords(waiting);
  const blockage = blockageIn(protocol, last.world, waiting);
  const shortfall = blockage?.kind === 'no quorum' ? `${shortfallInWords(blockage)} ` : '';
  if (isIdle)
    return {
      says: `${who} will wait forever. ${faults}`,
      stall: {
        kind: 'deadlock',
        what: `${who} will wait forever.`,
        faults,
        why: `${shortfall}Nothing more is sent: no message is in flight and no timer runs.`,
        round: [],
        bound,
      },
      shown: [first.index, last.index],
    };
  const { from, to, isExact } = repetitionIn(protocol, moments);
  const round = roundOf(protocol, moments.slice(from, to + 1), waiting);
  const seconds = `${Math.round(bound / 100) / 10} s`;
  const what = isExact
    ? `${who || 'The cluster'} can wait forever, because the run returns to an earlier state.`
    : waiting.length > 0
      ? `${who} got no result within ${seconds} of simulated time.`
      : `No leader settled within ${seconds} of simulated time: there ${leaders === 1 ? 'was' : 'were'} ${plural(leaders, 'new leader')}.`;
  return {
    says: `${what} ${faults}`,
    stall: {
      kind: isExact ? 'livelock' : 'bound',
      what,
      faults,
      why:
        shortfall +
        causeOf(protocol, round, roundOf(protocol, moments.slice(from, to + LATER_EVENTS), waiting)),
      round: summaryOf(protocol, round),
      bound,
    },
    shown: [moments[from]!.index, moments[to]!.index],
  };
}
