/** Phrases that several explanations share. */
import type { Value } from '../../engine/declarations.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { FaultBound } from '../../engine/view-model.ts';
import { nodeOf } from '../../engine/world.ts';
import type { Forecast } from './analysis/forecast.ts';
import { labelsFor } from '../../engine/weakenings.ts';

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const asSentence = (text: string): string => text.replace(/[.]?$/, '.');

export const valueInWords = (value: Value): string =>
  typeof value === 'object' ? JSON.stringify(value) : String(value);

/** Leaves out the sentences that do not apply. */
export const sentences = (...all: readonly (string | false | undefined)[]): readonly string[] =>
  all.filter((one): one is string => !!one);

/** Introduces what only a test request would bring about. */
export const supposing = ({ probe, run }: Forecast): string | undefined =>
  probe &&
  `Suppose that ${probe.node} ${nodeOf(run.branch.moments[0]!.world, probe.node).kind === 'client' ? 'now makes a new request' : `is now given a new value, ${probe.command}`}.`;

/** Begins the reasons with that supposition, if there is one. */
export const supposed = (last: Forecast, [first, ...rest]: readonly string[]): readonly string[] => [
  sentences(supposing(last), first).join(' '),
  ...rest,
];

/** Without the remark for the case that hardly any correct node is left. */
export const boundInWords = ({ says }: FaultBound): string => says.replace(/, so .*/, '.');

/** Lets a sentence continue another. A name such as `S1` or `AppendEntries` keeps its capital. */
export const asClause = (sentence: string): string =>
  sentence.replace(/^(A|[A-Z][a-z]+) /, (word) => word.toLowerCase());

/**
 * A switch says what the protocol does once its rule is off, so that is not worded as the rule. One that a lesson has
 * yet to introduce goes by the label on its figure.
 */
export function weakeningInWords(
  protocol: Protocol,
  ids: readonly string[],
  hidden: readonly string[] = [],
): string {
  const labels = labelsFor(
    protocol,
    ids.filter((id) => hidden.includes(id)),
  );
  const clauses = ids
    .filter((id) => !labels.some((label) => label.ids.includes(id)))
    .map((id) => asClause(protocol.switches[id]!.says).replace(/\.$/, ''));
  const names = labels.map(({ text }) => ` (“${text}”)`).join('');
  return `a weakened protocol${names}${clauses.length > 0 ? `, in which ${clauses.join(', and ')}` : ''}.`;
}
