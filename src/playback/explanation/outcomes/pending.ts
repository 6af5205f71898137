/** Explains a run that has no result so far, although nothing proves that none will come. */
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { absentFrom } from '../analysis/differences.ts';
import type { IndexedEvent } from '../analysis/events.ts';
import type { Forecast } from '../analysis/forecast.ts';
import type { Futures } from '../analysis/futures.ts';
import type { Repair } from '../analysis/repair.ts';
import { type Claim, type RunContext, contextAt, untilOf } from '../claims/claim.ts';
import { type Compared, otherwise } from '../claims/effects.ts';
import { givesUp, keepsAsking, keepsRising } from '../claims/repetition.ts';
import { supposing } from '../claims/safety.ts';
import { idle, noResult, pending, unreliable } from '../claims/stalls.ts';
import { poorNetwork } from '../claims/poor-network.ts';
import { keyEvent } from '../claims/steps.ts';
import { absent } from '../claims/waits.ts';
import { pictureOf } from '../evidence-picture.ts';
import type { Outline } from '../explanation.ts';
import { present } from '../phrases.ts';

interface Findings {
  readonly futures: Futures;
  /** The forecast in which nodes wait. */
  readonly last: Forecast;
  /** The moment to show. */
  readonly at: number;
  readonly repair: Repair;
  /** The claim that they also wait without the action. */
  readonly also: Claim | undefined;
  /** The step in which one of them aborts. */
  readonly failure: IndexedEvent | undefined;
  /** The setup fails even without faults. */
  readonly isSetup: boolean;
  /** The other future has shown that the absent nodes are not the reason. */
  readonly areAbsenteesCleared: boolean;
}

/** The node that shows the most of what is wrong. If possible, both the action and the repair affect it. */
function mostIsolated(
  context: RunContext,
  { futures, last: { unserved }, also, repair }: Findings,
): NodeId | undefined {
  const missing = (id: NodeId, world: World = context.world): number => absentFrom(context, world, id).length;
  const heals = repair.kind === 'found' && repair.actions.some(({ kind }) => kind === 'heal');
  const healed = { ...context.world, cuts: context.world.cuts.map(() => 0) };
  const [first = [], second = first] = present(!also && futures.fork.world, heals && healed)
    .map((better) =>
      context.world.nodes.flatMap(({ id, up }) => (up && missing(id) > missing(id, better) ? id : [])),
    )
    .filter(({ length }) => length > 0);
  const affected = first.filter((id) => second.includes(id));
  const nodes = affected.length === 0 || unserved.some((id) => affected.includes(id)) ? unserved : affected;
  return nodes.toSorted((a, b) => missing(b) - missing(a))[0];
}

/** A fault is a reason only if the run gets on without the action, or with a repair that ends that fault. */
function faultIn(context: RunContext, compared: () => Compared, findings: Findings): Claim | undefined {
  const { repair, also, isSetup, areAbsenteesCleared } = findings;
  const { world } = context;
  const matters = (...kinds: readonly string[]): boolean =>
    repair.kind === 'found'
      ? repair.actions.some(({ kind }) => kinds.includes(kind))
      : !also && !isSetup && repair.kind !== 'needless';
  const hasSilent = Object.values(world.byzantine).includes('stays silent');
  const isAbsence = matters('heal', 'restart', 'resume') || (hasSilent && matters('turn'));
  const mayBeMissed = (id: NodeId): boolean =>
    nodeOf(world, id).kind !== 'client' && !(also && compared().lost.includes(id));
  return present<Claim>(
    matters('network') && poorNetwork(context, {}),
    !hasSilent && matters('turn') && unreliable(context, {}),
    isAbsence &&
      !areAbsenteesCleared &&
      absent(context, {
        node: mostIsolated(context, findings) ?? compared().witness,
        among: world.setup.cluster.ids.filter(mayBeMissed),
      }),
  )[0];
}

function missedResult(context: RunContext, compared: Compared): Claim | undefined {
  const difference = compared.effects.find(
    ({ change, baseline }) =>
      change === 'prevented' && (baseline[0]!.owner === undefined || baseline[0]!.kind === 'decided'),
  );
  return difference && otherwise(context, { compared, difference });
}

/** The first moment that bears out the text: what keeps repeating has done so, and someone is waiting. */
function shownMoment({ futures, last: forecast, at }: Findings, trend: Claim | undefined): number {
  const { run, from } = forecast;
  const end = latest(run).index;
  // Right after the action, waiting is no news. An outcome that is judged again has waited long enough.
  const earliest = trend ? untilOf(trend) : futures.actions.at(-1)?.index === from ? end : from;
  let index = Math.max(at, earliest);
  while (index < end && !pending(contextAt(run, index), { forecast })) index++;
  return index;
}

export function pendingOutline(context: RunContext, compared: () => Compared, findings: Findings): Outline {
  const { futures, last: forecast, also, failure } = findings;
  const trial = futures.actual.trial();
  const repeating = { forecast, since: trial?.from ?? futures.fork.index };
  const end = contextAt(forecast.run);
  const trend: Claim | undefined =
    (failure && keyEvent(contextAt(end, failure.index), {})) ??
    keepsRising(end, repeating) ??
    givesUp(end, {}) ??
    keepsAsking(end, repeating) ??
    idle(end, { until: end.index });
  const shown = trial ? end : contextAt(end, shownMoment(findings, trend));
  return {
    kind: 'open',
    headline: [noResult(shown, { forecast }), also],
    reasons: present<Claim>(
      supposing(context, { trial }),
      faultIn(context, compared, findings),
      pending(shown, { forecast }),
      trend,
      !also && !trial && missedResult(context, compared()),
    ).slice(0, 3),
    subject: pictureOf(trial ? trial.from - 1 : shown.index, {}),
  };
}
