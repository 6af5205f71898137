/** Explains a violation by the rule that is off, or the assumption that the run exceeds. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Violation } from '../../../engine/property.ts';
import { explainedEventAt } from '../../../simulator/timeline/evidence.ts';
import { endOf } from '../../../simulator/timeline/messages.ts';
import { type Futures, lastOf } from '../analysis/futures.ts';
import { indexOfViolation, pastOf, worstOf } from '../analysis/guarantees.ts';
import { explainKeyEvent } from '../answers/step.ts';
import * as causes from '../claims/causes.ts';
import { type Claim, claimOf, type RunContext, contextAt } from '../claims/claim.ts';
import { anyway } from '../claims/sameness.ts';
import { supposing, type Violated, violated, witness } from '../claims/safety.ts';
import { messagesAt, pictureOf } from '../evidence-picture.ts';
import { type Outline, type Explanation, worded } from '../explanation.ts';
import { offerOf } from './repair.ts';

const causeOf = (context: RunContext, terms: Violated): Claim | undefined =>
  causes.commanded(context, terms) ??
  causes.blamed(context, terms) ??
  causes.boundExceeded(context, terms) ??
  causes.tooManyCrashes(context, terms) ??
  causes.knownFlaw(context, terms) ??
  causes.noRuleOff(context, terms);

/** The claim's moment is the moment of the violation. */
export function violationOutline(context: RunContext, terms: Violated): Outline {
  const { protocol, branch, index, moment } = context;
  const { violation } = terms;
  const property = protocol.properties[violation.property];
  const evidence = explainedEventAt(protocol, branch, index)?.evidence ?? [moment];
  const missed = protocol.inRounds
    ? pastOf(context, index).filter(
        (one) => endOf(one) === 'lost' && one.message!.to === moment.fired[0]?.node,
      )
    : [];
  return {
    kind: 'violated',
    headline: [violated(context, terms)],
    reasons: [witness(context, terms), causeOf(context, terms)],
    rule: property && { says: property.says, cite: property.cite, step: undefined },
    subject: pictureOf(index, {
      messages: messagesAt(branch, [...evidence, ...missed], protocol.inRounds),
      nodes: violation.nodes.map((node) => ({ node })),
    }),
  };
}

/** `index` is the moment of the violation. */
export const explainViolation = (run: Run, index: number, violation: Violation): Explanation =>
  worded(violationOutline(contextAt(run, index), { violation, hidden: [] }));

/** The violation that follows the action, by itself or with `isSupposed` at the next request. */
export function violationOutcome(
  futures: Futures,
  hidden: readonly string[],
  isSupposed: boolean,
): Outline | undefined {
  const { actions, fork, actual, baseline } = futures;
  const known = actions.length > 0 ? fork.broken.map(({ property }) => property) : [];
  // Once a run is known to be broken, further hidden or hypothetical violations add nothing.
  const isBroken = known.some((property) => !hidden.includes(property));
  const ignored = [...known, ...(isBroken || isSupposed || actions.length === 0 ? hidden : [])];
  const source = isSupposed ? !isBroken && actual.trial() : actual.forecast;
  if (!source) return undefined;
  const violation = worstOf(
    source.run,
    latest(source.run).broken.filter(({ property }) => !ignored.includes(property)),
    hidden,
  );
  if (!violation) return undefined;
  const context = contextAt(
    source.run,
    indexOfViolation(source.run.branch, latest(source.run).index, violation),
  );
  const outline = violationOutline(context, { violation, hidden });
  const other = baseline() && (isSupposed ? lastOf(baseline()!) : baseline()!.forecast);
  const same = other && latest(other.run).broken.find(({ property }) => property === violation.property);
  const { reasons } = outline;
  // Another violation of the same property does not clear an action that causes this one.
  const { named, isCause } = claimOf(causes.blamed, reasons)?.terms ?? {};
  const isBlamed = isCause && named!.some(({ moments }) => actions.includes(moments[0]!));
  const headline = [
    violated(context, { violation, hidden, isSupposed }),
    anyway(context, {
      futures,
      holds: () =>
        same !== undefined &&
        (!(isBlamed || context.protocol.followsLongestChain) || same.says === violation.says),
    }),
  ];
  const { from, events } = actual.forecast;
  // In rounds, what a node makes of a dropped message shows only in its decision.
  const receiver = actions.find(({ action }) => action!.kind === 'drop')?.message!.to;
  const decision =
    context.protocol.inRounds &&
    events.find(
      ({ kind, subject }) =>
        kind === 'decided' && subject === receiver && violation.nodes.includes(receiver!),
    );
  const how = decision && !isSupposed ? explainKeyEvent(source.run, decision.index)?.how.at(-1) : undefined;
  if (isSupposed)
    return {
      ...outline,
      headline,
      reasons: [supposing(context, { trial: source }), ...reasons],
      offer: offerOf(context, [source.probe!]),
      // The request is tried once the run has settled, and might do no harm earlier.
      subject: pictureOf(source.from - 1, {}),
    };
  // A round ends at all nodes together, so the picture waits for the others' decisions.
  const at = Math.max(from, context.index, context.protocol.inRounds ? (events.at(-1)?.index ?? 0) : 0);
  return {
    ...outline,
    headline,
    reasons: [...reasons, how],
    since: context.index,
    subject: { ...outline.subject, at },
  };
}
