/** Which steps of a counterexample a person needs to read. */
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Branch } from '../../../../simulator/timeline/timeline.ts';
import type { Counterexample, RoundStep, StallReport } from '../search-types.ts';

export const STALL_TITLES: Readonly<Record<StallReport['kind'], string>> = {
  deadlock: 'Deadlock',
  livelock: 'Livelock',
  bound: 'No progress within this bound',
};

/** What a time limit does not show. */
export const BOUND_CAVEAT =
  'This is not a proven livelock. The rounds are alike but not identical, so a longer run might still make progress.';

/** Why the rules that are off matter for progress. None if the stall also occurs with them on. */
export const reasonsFor = (
  { switches }: Protocol,
  { independent }: Counterexample,
  off: readonly string[],
): readonly string[] => (independent ? [] : off.flatMap((id) => switches[id]?.stalls ?? []));

/** The heading of the summary of the repeating part. */
export const roundTitle = ({ kind }: StallReport): string =>
  kind === 'livelock' ? 'This round repeats forever' : 'A typical round';

/** The step of the summary that a moment shows, or that it follows if it is a routine event. */
export function roundStepAt({ round }: StallReport, at: number): RoundStep | undefined {
  const latest = Math.max(...round.flatMap(({ moments }) => moments.filter((index) => index <= at)));
  return round.findLast(({ moments }) => moments.includes(latest));
}

/** The heading of the steps that are listed in full. */
export const shownTitle = ({ stall }: NonNullable<Counterexample['timed']>): string =>
  !stall ? 'The last steps' : stall.kind === 'deadlock' ? 'After the faults' : 'Every event of the round';

/** With punctual timers, the clock's events are left out, except in the part that is shown and in the cause. */
export const isListed = ({ timed, wrongStep }: Counterexample, { moments }: Branch, index: number): boolean =>
  !timed ||
  (wrongStep !== undefined && [wrongStep, ...wrongStep.evidence].some(({ at }) => at === index)) ||
  (index <= timed.shown[1] && (index > timed.shown[0] || moments[index]!.by !== 'clock'));
