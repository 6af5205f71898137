/** Solves the first stage of Build a Raft on a release's site, and collects what that stored or exported. */
import type { Page } from '@playwright/test';
import { raft } from '../../src/features/build/logic/raft/raft.ts';
import { download, type OriginStorage, storageOf } from './site.ts';

export interface ExerciseFixture {
  /** Holds the code, its history and the passed stage. */
  readonly origin: OriginStorage;
  readonly code: string;
  /** A link that includes the code, from `#` on. */
  readonly link: string;
  readonly progressFile: string;
}

export async function exerciseCode(page: Page, site: string): Promise<ExerciseFixture> {
  const code = `// Zoë’s <b>Raft</b>\n${raft.stages[0]!.reference}`;
  await page.goto(`${site}#/build/raft/elections`);
  await page.getByRole('textbox', { name: 'Your code' }).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
  await page.getByRole('button', { name: 'Run tests' }).click();
  await page.getByRole('link', { name: 'Elections, passed' }).waitFor();

  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Share' }).click();
  await page.getByLabel('Include my code').check();
  const link = new URL(await page.getByTestId('build-link').inputValue()).hash;

  await page.goto(`${site}#/`);
  const progressFile = String(await download(page, page.getByRole('button', { name: 'Export progress' })));
  return { origin: await storageOf(page), code, link, progressFile };
}
