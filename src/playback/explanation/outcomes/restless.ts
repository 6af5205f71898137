/** Explains a run in which no leader lasts. */
import { decidesOnce } from '../../lab/workload.ts';
import type { Futures } from '../analysis/futures.ts';
import { RESTLESS } from '../analysis/forecast.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { contextAt } from '../claims/claim.ts';
import { higherEpoch, neverWins, restless } from '../claims/leadership.ts';
import { keepsRising } from '../claims/repetition.ts';
import { anyway } from '../claims/sameness.ts';
import { stallingSetup } from '../claims/stalls.ts';
import { poorNetwork } from '../claims/poor-network.ts';
import { keyEvent } from '../claims/steps.ts';
import type { Outline } from '../explanation.ts';

/** Undefined unless one leader after another is deposed. */
export function restlessOutcome(futures: Futures): Outline | undefined {
  const { forecast } = futures.actual;
  const { run, events } = forecast;
  const end = contextAt(run);
  const headline = !decidesOnce(run.protocol) && restless(end, { forecast });
  if (!headline) return undefined;
  const loser = neverWins(end, { forecast });
  const trend = loser ?? keepsRising(end, { forecast, since: futures.fork.index });
  const second = events.filter(({ kind }) => kind === 'elected')[1]!;
  const deposals = events.filter(({ kind, index }) => kind === 'deposed' && index > second.index);
  const deposal = deposals.find(({ index }) => index >= (trend?.terms.until ?? 0)) ?? deposals[0];
  if (!deposal) return undefined;
  const also = anyway(end, {
    futures,
    // With more messages, the other forecast may reach its limit one election earlier.
    holds: () =>
      futures.baseline()!.forecast.events.filter(({ kind }) => kind === 'elected').length >= RESTLESS - 1,
  });
  const how = explainKeyEvent(run, deposal.index)!;
  // The reader last saw the leader of the moment of the action.
  const first = events.find(({ kind }) => kind === 'deposed')!;
  const isAnother = first.because !== deposal.because;
  const overruled = higherEpoch(contextAt(run, deposal.index), loser ? { isShort: true } : {});
  return {
    ...how,
    kind: 'open',
    headline: [headline, also],
    advice: also || futures.actions.length === 0 ? stallingSetup(end, {}) : undefined,
    reasons: [
      (!also && futures.actions.every(({ action }) => action!.kind === 'network') && poorNetwork(end, {})) ||
        (isAnother && overruled && keyEvent(contextAt(run, first.index), {})),
      trend && trend.terms.until <= deposal.index && trend,
      overruled ?? keyEvent(contextAt(run, deposal.index), {}),
    ],
  };
}
