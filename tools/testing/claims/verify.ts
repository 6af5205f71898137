/** Tests each claim of an explanation by the plain definition of its kind. */
import { once, type OutcomeQuery } from '../../../src/playback/explanation/analysis/futures.ts';
import type { Explanation } from '../../../src/playback/explanation/explanation.ts';
import { comparedActions } from '../../../src/playback/explanation/situation.ts';
import { act, advance, forkRun, type Run } from '../../../src/simulator/drivers/run.ts';
import { CHAINS } from './chains.ts';
import { CONFLICTS } from './conflicts.ts';
import { EFFECTS } from './effects.ts';
import { LIMITATIONS } from './limitations.ts';
import { LONG, PROGRESS } from './progress.ts';
import { STATES } from './states.ts';
import { TIMEOUTS } from './timeouts.ts';

export const DEFINITIONS = new Map([
  ...CHAINS,
  ...CONFLICTS,
  ...EFFECTS,
  ...LIMITATIONS,
  ...PROGRESS,
  ...STATES,
  ...TIMEOUTS,
]);

/** The sentences that are false. `query` is the what-if that the explanation is about, or in which it answers a question. */
export function falseClaims(
  { claims }: Explanation,
  { run, start, from, workload }: OutcomeQuery,
): readonly string[] {
  const { moments } = run.branch;
  const [first] = comparedActions(run.branch, start, from);
  const fork = (first?.index ?? from + 1) - 1;
  const continued = (index: number): Run => {
    const copy = forkRun(run, index, 1);
    const { held } = moments[from]!.world;
    if (moments[index]!.world.held !== held) act(copy, { kind: 'hold', held }, 'user', first!.world.now);
    advance(copy, Infinity, LONG, workload);
    return copy;
  };
  // A link holds the commands of the workload of its day, which today's need not repeat.
  const next = moments.slice(from + 1).find(({ by }) => by === 'user')?.index;
  const recorded = moments.slice(from + 1, next).findLast(({ by }) => by === 'workload')?.index ?? from;
  const evidence = {
    fork,
    withAction: once(() => continued(recorded)),
    without: once(() => continued(fork)),
  };
  return claims
    .filter((claim, i) => !DEFINITIONS.get(claim.kind)!(claim, { ...evidence, previous: claims[i - 1] }))
    .map(({ kind, text }) => `${kind}: ${text}`);
}
