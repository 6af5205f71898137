/** Describes which of a build's files lead to which others. */
import type { Rolldown } from 'vite';
import { basename, relative } from '../../src/node/files/paths.ts';

export interface BuiltFile {
  readonly name: string;
  /** The modules that it holds or exports, relative to the project. */
  readonly modules: readonly string[];
  /** What it cannot work without: its imports, style sheets, fonts and workers. */
  readonly needs: readonly string[];
  /** The chunks that it imports on demand. */
  readonly mayLoad: readonly string[];
}

type Output = Rolldown.OutputBundle[string];

export const contentOf = (file: Output): string | Uint8Array =>
  file.type === 'chunk' ? file.code : file.source;

export function builtFiles(bundle: Rolldown.OutputBundle, root: string): readonly BuiltFile[] {
  const files = Object.values(bundle).filter(({ fileName }) => !fileName.startsWith('.vite/'));
  // The bundler keeps no record of a font in a style sheet, or of a worker and what it imports, so their names are looked for.
  // Other chunks and style sheets are named in the lists for preloading too, which says nothing about who needs them.
  const addressed = new Map(
    files
      .filter((file) => (file.type === 'chunk' ? file.isEntry : !file.fileName.endsWith('.css')))
      .filter(({ fileName }) => fileName.startsWith('assets/'))
      .map(({ fileName }) => [basename(fileName), fileName]),
  );
  const namedIn = (file: Output): readonly string[] => {
    if (!/\.(js|css|html)$/.test(file.fileName)) return [];
    const names =
      Buffer.from(contentOf(file))
        .toString()
        .match(/(?<![\w.-])[\w.-]+\.\w+/g) ?? [];
    return names.flatMap((name) => addressed.get(name) ?? []);
  };
  return files.map((file) => {
    const name = file.fileName;
    if (file.type === 'asset') return { name, modules: [], needs: namedIn(file), mayLoad: [] };
    return {
      name,
      modules: [...file.moduleIds, file.facadeModuleId ?? []].flat().map((id) => relative(root, id)),
      needs: [...file.imports, ...(file.viteMetadata?.importedCss ?? []), ...namedIn(file)],
      mayLoad: file.dynamicImports,
    };
  });
}
