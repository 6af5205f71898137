/** Drives the page on which students write a protocol. */
import { expect, type Locator, type Page } from '@playwright/test';
import { raft } from '../src/features/build/logic/raft/raft.ts';

export const reference = (stage: number): string => raft.stages[stage - 1]!.reference;

/** The code with a statement at the start of a function. */
export function withStatement(code: string, name: string, statement: string): string {
  const changed = code.replace(new RegExp(`function ${name}\\(.*\\{`), `$&\n  ${statement}`);
  expect(changed).not.toBe(code);
  return changed;
}

export const editor = (page: Page): Locator => page.getByRole('textbox', { name: 'Your code' });

export const savedCode = (page: Page, exercise = 'raft'): Promise<string | undefined> =>
  page.evaluate(
    (id) => (JSON.parse(localStorage.getItem(`parley.build/${id}`) ?? '{}') as { code?: string }).code,
    exercise,
  );

/** Replaces the editor's text, and waits until it is saved. */
export async function write(page: Page, code: string, exercise = 'raft'): Promise<void> {
  await editor(page).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
  await expect.poll(() => savedCode(page, exercise)).toBe(code);
}

/** Runs the tests, and returns the pass or the failure's heading and sentence. */
export async function runTests(page: Page): Promise<Locator> {
  const result = page.locator('.build-passed, .build-failure > header');
  await result.evaluateAll((old) => old.forEach((one) => one.setAttribute('data-old', '')));
  await page.getByRole('button', { name: 'Run tests' }).click();
  await expect(result.and(page.locator(':not([data-old])'))).toBeVisible({ timeout: 300_000 });
  return result;
}

export async function chooseFile(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: item }).click();
}
