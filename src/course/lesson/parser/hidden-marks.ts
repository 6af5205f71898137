/** Reads `hide:` and `introduce=`, which keep marks and properties out of the figure until the text needs them. */
import type { Protocol } from '../../../engine/protocol.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import { FIGURE_MARKS, type Step } from '../lesson.ts';
import type { Report } from '../problem.ts';

/** A name as it is written in the file. */
export interface WrittenName {
  readonly name: string;
  readonly line: number;
  readonly column: number;
}

/** Gives each step the marks and property ids that are still hidden in it. Names are checked only if `protocols` are known. */
export function withHiddenMarks(
  steps: readonly Step[],
  hide: readonly WrittenName[],
  protocols: readonly Protocol[],
  report: Report,
): readonly Step[] {
  const properties = protocols.flatMap(({ properties }) => Object.entries(properties));
  const switches = protocols.flatMap((protocol) => Object.keys(protocol.switches));
  const ids = new Map([
    ...properties.map(([id, { name }]) => [name, id] as const),
    ...[...FIGURE_MARKS, ...properties.map(([id]) => id), ...switches].map((id) => [id, id] as const),
  ]);
  const idOf = (name: string): string | undefined =>
    [...ids].find(([known]) => known.toLowerCase() === name.toLowerCase())?.[1];
  const hidden = new Set<string>();
  for (const { name, line, column } of hide) {
    hidden.add(idOf(name) ?? name);
    if (protocols.length > 0 && idOf(name) === undefined)
      report(
        line,
        column,
        `"${name}" is not a mark, a property or a switch`,
        didYouMean(name, [...ids.keys()]) ??
          `use ${FIGURE_MARKS.join(', ')} or the id of a property or a switch`,
      );
  }
  return steps.map((step) => {
    for (const { introduces = [], line } of [...(step.skippedSteps ?? []), step])
      for (const name of introduces)
        if (!hidden.delete(idOf(name) ?? name) && protocols.length > 0)
          report(
            line,
            1,
            `"${name}" is not hidden here`,
            `add it to hide: in the front matter, and introduce it once`,
          );
    return hidden.size > 0 ? { ...step, hidden: [...hidden] } : step;
  });
}
