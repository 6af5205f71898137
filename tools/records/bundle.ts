/** Bundles and loads the recorder, of the working tree or of a commit. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { dirname, resolve } from '../../src/node/files/paths.ts';
import { bundleRenderer, type RendererBundle } from '../pages/bundle.ts';
import { inCheckout } from '../pictures/git.ts';
import { script } from '../programs.mjs';
import type { Recorder } from './recorder.ts';

export const bundleRecorder = (): Promise<RendererBundle> =>
  bundleRenderer({ entry: 'tools/records/recorder.ts', minify: false });

export function bundleRecorderAt(commit: string): Omit<RendererBundle, 'fonts'> {
  const file = resolve(`node_modules/.cache/parley/recorders/${commit}.json`);
  if (!existsSync(file)) {
    console.log(`Bundling ${commit.slice(0, 8)} to draw its figures…`);
    mkdirSync(dirname(file), { recursive: true });
    inCheckout(commit, (cwd) =>
      execFileSync(...script('tools/records/bundle.process.ts', file), { cwd, stdio: 'pipe' }),
    );
  }
  return JSON.parse(readFileSync(file, 'utf8')) as Omit<RendererBundle, 'fonts'>;
}

export function loadRecorder(code: string): Recorder {
  const exports = {} as { readonly recorder: Recorder };
  const run = compileFunction(code, ['exports', 'require'], { filename: 'parley-recorder' });
  Reflect.apply(run, undefined, [exports, createRequire(import.meta.url)]);
  return exports.recorder;
}
