/** Builds a mutated protocol in memory. Only the protocol's folder is compiled again; all else is shared with the caller. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { build, type Plugin } from 'esbuild';
import { dirname, join, pathOfUrl, resolve, withSlashes } from '../../src/node/files/paths.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { protocolCalled } from '../../src/protocols/index.ts';
import type { Mutation } from './mutation.ts';

type Edit = Pick<Mutation, 'id' | 'protocol' | 'replacements'>;

const PROTOCOLS = pathOfUrl(new URL('../../src/protocols', import.meta.url));

/** Any white space matches any other, so that a mutation survives when a line is wrapped. */
const patternOf = (text: string): RegExp =>
  new RegExp(text.replace(/[^\w\s]/g, '\\$&').replace(/(?<=\S)\s+(?=\S)/g, '\\s+'));

/** The text of each changed file, by path. */
function mutatedSources({ id, protocol, replacements }: Edit): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  for (const { file, from, to } of replacements) {
    const path = join(PROTOCOLS, protocol, file);
    const parts = (sources.get(path) ?? readFileSync(path, 'utf8')).split(patternOf(from));
    if (parts.length !== 2)
      throw new Error(
        `The mutation ${id} expects this text once in src/protocols/${protocol}/${file}, but it occurs ${parts.length - 1} times. ` +
          `Update the replacement so that it makes the same mistake in today's source.\n${from}`,
      );
    sources.set(path, parts.join(to));
  }
  return sources;
}

export async function mutantOf(mutation: Edit): Promise<Protocol> {
  const folder = join(PROTOCOLS, mutation.protocol);
  const entry = join(folder, `${mutation.protocol}.ts`);
  const sources = mutatedSources(mutation);
  const shared = new Map<string, unknown>();
  const plugin: Plugin = {
    name: 'mutation',
    setup(bundler) {
      bundler.onResolve({ filter: /^\./ }, ({ path, importer, kind }) => {
        if (kind === 'dynamic-import' && withSlashes(importer) === entry) return { path, external: true };
        const target = resolve(dirname(importer), path);
        if (target.startsWith(`${folder}/`)) return undefined;
        shared.set(target, undefined);
        return { path: target, external: true };
      });
      bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const contents = sources.get(withSlashes(path));
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      });
    },
  };
  const { outputFiles } = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    format: 'cjs',
    logLevel: 'silent',
    plugins: [plugin],
  });
  // Importing them here gives the mutant the caller's instances, under any module loader.
  for (const path of shared.keys()) shared.set(path, await import(pathToFileURL(path).href));
  const module = { exports: {} as Record<string, Protocol> };
  const evaluate = compileFunction(outputFiles[0]!.text, ['module', 'require'], {
    filename: `${mutation.id}.js`,
  }) as (into: typeof module, require: (path: string) => unknown) => void;
  evaluate(module, (path) => shared.get(path));
  // The parts that load on demand stay as they are shipped, so that no mutation reaches the lemmas that judge it.
  const { importLemmas, searchGuides, stateModel, teaching } = (await protocolCalled(mutation.protocol))!;
  const mutant = Object.values(module.exports).find(({ id }) => id === mutation.protocol)!;
  return Object.assign(mutant, { importLemmas, searchGuides, stateModel, teaching });
}
