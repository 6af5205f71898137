/** Builds the app for pictures, without the single file and the static pages, and serves it. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { join } from '../../src/node/files/paths.ts';
import { serve } from '../browser/serve.mjs';
import { isUpToDate, SITE, startRecord } from '../package/build-record.ts';
import { program } from '../programs.mjs';
import { inCheckout } from './git.ts';
import { PICTURES_FOLDER } from './sheet.ts';

const SITES = join(PICTURES_FOLDER, 'sites');

function build(name: string, folder: string, cwd = '.'): void {
  console.log(`Building ${name}…`);
  execFileSync(...program('vite', 'build', '--outDir', folder, '--emptyOutDir'), { cwd, stdio: 'pipe' });
}

/** The folder of an up-to-date build of the working tree. It leaves `dist` alone, which the tests may be using. */
export function currentSite(): string {
  if (isUpToDate(SITE)) return 'dist';
  const folder = join(SITES, 'now');
  const target = { inputs: SITE.inputs, outputs: [folder], record: `${folder}.json` };
  if (!isUpToDate(target)) {
    const finishRecord = startRecord(target);
    build('the site', folder);
    finishRecord();
  }
  return folder;
}

export function siteAt(commit: string): string {
  const folder = join(SITES, commit);
  if (!existsSync(join(folder, 'index.html')))
    inCheckout(commit, (cwd) => build(commit.slice(0, 8), folder, cwd));
  return folder;
}

export async function whileServing(
  folder: string,
  work: (address: string) => Promise<unknown>,
): Promise<void> {
  const { address, close } = await serve(0, pathToFileURL(`${folder}/`));
  await work(address).finally(close);
}
