/** The result of generating a module of the course. */
import { relative } from '../../src/node/files/paths.ts';
import { type Problem, problemLine } from '../../src/course/lesson/problem.ts';

/** A module's code, or the problems in its source file. */
export type Generated =
  | { readonly code: string }
  | { readonly file: string; readonly problems: readonly Problem[] };

/** A Vite error with the first three problems, located at the first. */
export function overlay({ file, problems }: Extract<Generated, { readonly file: string }>): {
  message: string;
  id: string;
  loc: { file: string; line: number; column: number };
} {
  const name = relative('.', file);
  const shown = problems.slice(0, 3).map((problem) => problemLine(name, problem));
  const more = problems.length > 3 ? [`… and ${problems.length - 3} more: npm run lesson -- ${name}`] : [];
  const [first] = problems;
  return {
    message: [...shown, ...more].join('\n'),
    id: file,
    loc: { file, line: first?.line ?? 1, column: (first?.column ?? 1) - 1 },
  };
}
