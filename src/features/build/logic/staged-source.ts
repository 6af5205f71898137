/** Writes the files that a student is given. */
import type { Stage } from './exercise.ts';

const SECTION = /^\s*\/\/ @(\d+)(?:-(\d+))? \{$/;
const MARKED_LINE = /^(.*\S) \/\/ @(\d+)(?:-(\d+))?$/;

/**
 * One stage of a solution that is written once for all stages. A line that ends in `// @3` exists from stage 3 on, and one
 * that ends in `// @3-4` in those stages only. `// @3 {` and `// }` mark several lines.
 */
export function sourceAt(marked: string, stage: number): string {
  const covers = (from = '1', to = 'Infinity'): boolean => Number(from) <= stage && stage <= Number(to);
  const sections: boolean[] = [];
  const lines = marked.split('\n').flatMap((line) => {
    const section = SECTION.exec(line);
    if (section) sections.push(covers(section[1], section[2]));
    else if (line.trim() === '// }') sections.pop();
    else {
      const [, code = line, from, to] = MARKED_LINE.exec(line) ?? [];
      if (sections.every(Boolean) && covers(from, to)) return [code];
    }
    return [];
  });
  return lines.join('\n').replace(/\n{3,}/g, '\n\n');
}

/** The file with the stubs that it lacks added at its end. */
export function withStubs(source: string, stages: readonly Pick<Stage, 'stubs'>[]): string {
  const missing = stages
    .flatMap(({ stubs }) => Object.entries(stubs))
    .filter(([name]) => !new RegExp(`\\b(?:function|const|let|var)\\s+${name}\\b`).test(source))
    .map(([, stub]) => stub);
  return missing.length === 0 ? source : `${[source.trimEnd(), ...missing].join('\n\n')}\n`;
}
