/** Finds the code that a module runs, by following its imports. */
import { existsSync, readFileSync } from 'node:fs';
import { parseSync } from 'vite';
import { dirname, join } from '../../src/node/files/paths.ts';

/** Types do not affect what runs, and an import whose path is computed cannot be followed. */
function specifiersIn(file: string): readonly string[] {
  if (!existsSync(file) || !/\.[cm]?[jt]sx?$/.test(file)) return [];
  const source = readFileSync(file, 'utf8');
  const { module } = parseSync(file, source);
  const runs = ({ start }: { readonly start: number }): boolean =>
    !/^(im|ex)port type /.test(source.slice(start, start + 12));
  return [
    ...module.staticImports.filter(runs).map(({ moduleRequest }) => moduleRequest.value),
    ...module.staticExports
      .filter(runs)
      .flatMap(({ entries }) => entries.flatMap(({ moduleRequest }) => moduleRequest?.value ?? [])),
    ...module.dynamicImports.flatMap(
      ({ moduleRequest: { start, end } }) => /^'([^']+)'$/.exec(source.slice(start, end))?.[1] ?? [],
    ),
  ];
}

/** Sorted, and including `entry`. The lock file stands for all packages. */
export function importedFiles(entry: string): readonly string[] {
  const files = new Set(['package-lock.json', entry]);
  for (const file of files)
    for (const specifier of specifiersIn(file))
      if (specifier.startsWith('.')) files.add(join(dirname(file), specifier.replace(/\?.*/, '')));
  return [...files].sort();
}
