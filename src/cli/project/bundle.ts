/** Bundles a protocol file with its imports, runs it, and maps errors back to its source. */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { compileFunction } from 'node:vm';
import type { BuildFailure } from 'esbuild';
import { relative, resolve } from '../../node/files/paths.ts';
import * as api from '../../api/index.ts';
import { DefinitionError } from '../../api/validate.ts';
import { didYouMean } from '../../engine/spelling.ts';
import { messageOf } from '../../engine/words.ts';
import { InputError } from '../../node/command.ts';
import { handlerConsole } from './handler-console.ts';

export interface Bundle {
  readonly file: string;
  /** The body of a function of `module` and `parleyApi`. The browser runs the same text. */
  readonly code: string;
  readonly map: SourceMap;
  /** Every file that went into the bundle. */
  readonly inputs: readonly string[];
}

/** Naming the exports makes a misspelled import a compile error. */
const API_MODULE = `export const { ${Object.keys(api).join(', ')} } = parleyApi;`;

function describeBuildError({ text, location }: BuildFailure['errors'][number], file: string): string {
  const place = location ? `${location.file}:${location.line}:${location.column + 1}` : file;
  const name = /^No matching export in "api:parley" for import "(.*)"/.exec(text)?.[1];
  if (name !== undefined)
    return `${place}  "parley" does not export ${name}   hint: ${didYouMean(name, Object.keys(api)) ?? 'see docs/reference/protocol-api.md'}`;
  return `${place}  ${text}${text.includes('"node:') ? '   hint: a protocol also runs in the browser, so it cannot use Node.js modules' : ''}`;
}

export async function bundleProtocol(path: string): Promise<Bundle> {
  const file = relative('.', path);
  const { build } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    entryPoints: [resolve(file)],
    bundle: true,
    format: 'cjs',
    target: 'es2022',
    // Also drops comments and local paths, which should not be published.
    minifyWhitespace: true,
    banner: { js: '"use strict";' },
    outfile: 'parley-bundle.js',
    write: false,
    sourcemap: 'external',
    metafile: true,
    logLevel: 'silent',
    plugins: [
      {
        name: 'parley-api',
        setup(plugin) {
          plugin.onResolve({ filter: /^parley$/ }, () => ({ path: 'parley', namespace: 'api' }));
          plugin.onLoad({ filter: /./, namespace: 'api' }, () => ({ contents: API_MODULE }));
        },
      },
    ],
  }).catch((failure: Partial<BuildFailure>) => {
    throw new InputError(
      failure.errors?.map((error) => describeBuildError(error, file)).join('\n') ?? messageOf(failure),
    );
  });
  const output = (extension: string): string => outputFiles.find((one) => one.path.endsWith(extension))!.text;
  return {
    file,
    code: output('.js'),
    map: new SourceMap(JSON.parse(output('.map')) as SourceMapPayload),
    inputs: Object.keys(metafile.inputs).filter((input) => input !== 'api:parley'),
  };
}

/** Runs a bundle and returns its exports. */
export function evaluate({ code, inputs }: Bundle): Readonly<Record<string, unknown>> {
  const module = { exports: {} };
  const hasHandlers = inputs.some(
    (input) => existsSync(input) && readFileSync(input, 'utf8').includes('kindFromHandlers'),
  );
  const contextExtensions = hasHandlers ? [{ console: handlerConsole() }] : [];
  Reflect.apply(
    compileFunction(code, ['module', 'parleyApi'], { filename: 'parley-bundle', contextExtensions }),
    undefined,
    [module, api],
  );
  return module.exports;
}

/** The offset at which `key` is declared as a property or variable, or else is a string. -1 if it is neither. */
function offsetOf(text: string, key: string, from: number): number {
  const name = key.replace(/[^\w]/g, '\\$&');
  const topLevel = text.search(new RegExp(`^(export )?const ${name}\\b`, 'm'));
  if (topLevel >= 0) return topLevel;
  for (const source of [`(?<![\\w.])${name}['"]?\\s*[:=(]`, `['"]${name}['"]`]) {
    const at = text.slice(from).search(new RegExp(source));
    if (at >= 0) return from + at;
  }
  return from > 0 ? offsetOf(text, key, 0) : -1;
}

/** `file:line:column` for a path into the definition. Objects have no positions, so this is a text search for each key in turn. */
export function locate({ file, inputs }: Bundle, path: readonly string[]): string {
  const keys = ['defineProtocol', ...path.filter((key) => !/^\d+$/.test(key))];
  const candidates = [file, ...inputs].map((input) => {
    const text = readFileSync(input, 'utf8');
    let [offset, score] = [0, 0];
    keys.forEach((key, depth) => {
      const at = offsetOf(text, key, offset);
      if (at >= 0) [offset, score] = [at, score + 2 ** depth];
    });
    const lines = text.slice(0, offset).split('\n');
    return { score, place: `${input}:${lines.length}:${lines.at(-1)!.length + 1}` };
  });
  return candidates.sort((a, b) => b.score - a.score)[0]!.place;
}

/** An error as `file:line:column  message`, at the innermost stack frame that is in the user's code. */
export function describeError(bundle: Bundle, error: unknown, fallback: readonly string[] = []): string {
  if (error instanceof DefinitionError)
    return error.issues
      .map(
        ({ path, message }) =>
          `${locate(bundle, message.endsWith('is missing') ? path.slice(0, -1) : path)}  ${message}`,
      )
      .join('\n');
  const frame = error instanceof Error ? /parley-bundle:(\d+):(\d+)/.exec(error.stack ?? '') : null;
  const entry = frame && bundle.map.findEntry(Number(frame[1]) - 1, Number(frame[2]) - 1);
  const place =
    entry && 'originalSource' in entry
      ? `${decodeURI(entry.originalSource)}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
      : locate(bundle, fallback);
  return `${place}  ${messageOf(error)}`;
}
