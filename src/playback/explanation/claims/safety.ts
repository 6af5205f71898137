/** Claims that a property is violated, or that nothing is lost. */
import { type CommittedLog, entryAt, isSameEntry, keepsLogs, type LogFacts } from '../../../engine/facts.ts';
import type { Violation } from '../../../engine/property.ts';
import { nodeOf } from '../../../engine/world.ts';
import { actionsInWords } from '../actions.ts';
import type { Forecast } from '../analysis/forecast.ts';
import { worstOf } from '../analysis/guarantees.ts';
import { committedText, committedWord } from '../display-text.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import type { Futures } from '../analysis/futures.ts';
import { asSentence } from '../phrases.ts';
import { claimKind, type RunContext } from './claim.ts';

export interface Violated {
  readonly violation: Violation;
  /** A property that a lesson has not introduced is not named. */
  readonly hidden: readonly string[];
}

function nameOf({ protocol }: RunContext, { violation: { property }, hidden }: Violated): string {
  if (hidden.includes(property)) return 'Safety';
  const name = protocol.properties[property]?.name ?? property;
  const readsAsSentence =
    name.startsWith('No ') || name.includes(',') || (name.endsWith('s') && !name.endsWith('ness'));
  return readsAsSentence ? `“${name}”` : name;
}

export const violated = claimKind(
  'violated',
  ({ moment }, { violation }: Violated & { readonly isSupposed?: boolean }) =>
    moment.broken.includes(violation),
  (terms, context) =>
    `${nameOf(context, terms)} ${terms.isSupposed ? 'would be violated by the next request' : 'is violated'}`,
);

export const witness = claimKind(
  'witness',
  ({ moment }, { violation }: Violated) => moment.broken.includes(violation),
  ({ violation }) => asSentence(violation.says),
);

/** Introduces what only a request that nobody has made would bring about. */
export const supposing = claimKind(
  'supposing',
  (_, { trial }: { readonly trial: Forecast | undefined }) => trial?.probe && { probe: trial.probe },
  ({ probe }, { world }) =>
    `Suppose that ${probe.node} ${nodeOf(world, probe.node).kind === 'client' ? 'now makes a new request' : `is now given a new value, ${probe.command}`}.`,
);

/** A violation that is not the action's doing. `since` is the moment before the action. */
export const alsoViolated = claimKind(
  'also violated',
  (context, { hidden, since }: { readonly hidden: readonly string[]; readonly since: number }) => {
    const violation = worstOf(
      context,
      context.moment.broken.filter(({ property }) => !hidden.includes(property)),
      hidden,
    );
    return (
      violation && {
        violation,
        isSafe: false,
        isEarlier: context.branch.moments[since]!.broken.includes(violation),
      }
    );
  },
  (terms, context) =>
    `${nameOf(context, terms)} ${terms.isEarlier ? 'was already violated earlier in this run' : 'is violated later in this run'}.`,
);

/** The claim's moment is the end of the run with the action, which violates nothing. A longest chain may yet fork by chance. */
export const averted = claimKind(
  'averted',
  (context, { futures, hidden }: { readonly futures: Futures; readonly hidden: readonly string[] }) => {
    const other = futures.baseline()?.forecast.run;
    const violation =
      other && context.moment.broken.length === 0 && !context.protocol.followsLongestChain
        ? worstOf(
            other,
            latest(other).broken.filter(({ property }) => !hidden.includes(property)),
            hidden,
          )
        : undefined;
    return violation && { violation, isSafe: true };
  },
  (terms, context) =>
    `${nameOf(context, terms)} would be violated without ${actionsInWords(terms.futures.actions)}.`,
);

/** How many of the latest committed entries are looked for. Any replica that has those has the earlier ones too. */
const LATEST = 20;

/** The position of a committed entry that no log or snapshot has there. */
function missingEntry(
  decided: CommittedLog,
  logs: readonly (LogFacts | undefined)[],
  bySlot: boolean | undefined,
): number | undefined {
  for (let position = decided.through; position > Math.max(0, decided.through - LATEST); position--) {
    const entry = decided.at(position);
    if (
      entry &&
      !logs.some((log) => log && (position < log.first || isSameEntry(entryAt(log, position), entry, bySlot)))
    )
      return position;
  }
  return undefined;
}

/** Where no property is violated: whether every committed entry still exists. A user's protocol may have no property for that. */
export const kept = claimKind(
  'kept',
  ({ protocol: { facts, commitment }, world, moment }) => {
    const decided = keepsLogs(facts, world) ? commitment?.log(world, moment.history) : undefined;
    const gone =
      decided && missingEntry(decided, world.nodes.map(facts.log), decided.bySlot ?? commitment!.bySlot);
    return (
      moment.broken.length === 0 && {
        hasEntries: (decided?.through ?? 0) > 0,
        gone,
        isSafe: gone === undefined,
      }
    );
  },
  ({ hasEntries, gone }, { protocol, moment }) => {
    const word = committedWord(protocol, moment);
    if (gone !== undefined)
      return `${committedText(protocol, moment, gone)} was ${word}, but no replica holds it at that position any more.`;
    return hasEntries ? `No ${word} entry is lost.` : 'No safety property is violated.';
  },
);
