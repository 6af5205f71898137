/** Suggests a `reset` if that fixes a failing step, as it often does after steps are reordered. */
import type { Lesson } from '../lesson.ts';
import type { Problem } from '../problem.ts';

/** How many steps are tried, from the one with the problem backwards. */
const TRIES = 4;

/** Adds the fix to the first problem, if one works. `problemsOf` checks a candidate lesson. */
export function withResetHint(
  lesson: Lesson,
  problems: readonly Problem[],
  problemsOf: (lesson: Lesson) => readonly Problem[],
): readonly Problem[] {
  const { steps } = lesson;
  const [first, ...others] = problems;
  if (!first) return problems;
  const at = steps.findLastIndex(({ line }) => line <= first.line);
  const next = steps[at + 1]?.line ?? Infinity;
  const text = lesson.beside ? 'both: reset' : 'reset';
  for (let i = at; i > Math.max(0, at - TRIES); i--) {
    const { title, blocks } = steps[i]!;
    const block = blocks.find(({ kind }) => kind === 'do');
    const opening = block?.kind === 'do' ? block.lines[0] : undefined;
    if (block?.kind !== 'do' || !opening) continue;
    // This step already resets, so earlier steps cannot matter.
    if (opening.text === text) return problems;
    const begun = { ...block, lines: [{ ...opening, text }, ...block.lines] };
    const step = { ...steps[i]!, blocks: blocks.map((other) => (other === block ? begun : other)) };
    if (problemsOf({ ...lesson, steps: steps.with(i, step) }).some(({ line }) => line < next)) continue;
    const way = `the step "${title}" works from a fresh cluster: make "${text}" its first action`;
    const hint = first.hint === undefined ? way : `${first.hint}; ${way}`;
    return [{ ...first, hint, insert: { line: opening.line, text } }, ...others];
  }
  return problems;
}
