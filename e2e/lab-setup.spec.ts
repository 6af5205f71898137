/** Setting up the lab, asking about a state, and explanations of stalls. */
import { expect, type Locator, type Page } from '@playwright/test';
import { pack } from '../src/playback/links/short-link.ts';
import {
  arrive,
  entriesOf,
  expandPlayback,
  listedEvents,
  menuOf,
  mistakesOf,
  node,
  openLab,
  settled,
  test,
  chooseTool,
} from './helpers.ts';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const dialog = (page: Page): Locator => page.getByRole('dialog', { name: 'Setup' });

async function next(page: Page): Promise<void> {
  await expandPlayback(page);
  await page.getByRole('button', { name: 'Next key event' }).click();
}

async function paste(page: Page, text: string): Promise<void> {
  await button(page, 'Setup').click();
  await page.getByLabel('Paste one line per').click();
  await page.keyboard.insertText(text);
}

async function expectLogs(page: Page, logs: readonly (readonly number[])[]): Promise<void> {
  for (const [i, log] of logs.entries())
    await expect(entriesOf(page, `S${i + 1}`)).toHaveText(
      log.map((term) => new RegExp(`^${term}`)),
      { timeout: 90_000 },
    );
}

const HOMEWORK = [[3], [3, 3, 4], [3, 3, 5]];

test('three pasted logs and the run that produces them take five interactions @ci', async ({
  open: page,
}) => {
  const mistakes = mistakesOf(page);
  await openLab(page, 'raft/three');
  await paste(page, '3\n3 3 4\n3 3 5');
  await expect(dialog(page)).toContainText('This state can arise.');
  await button(page, 'Start').click();
  await expectLogs(page, HOMEWORK);
  await button(page, 'Play run: how this state arises').click();
  await expect(entriesOf(page, 'S3')).toHaveCount(0);
  await expectLogs(page, HOMEWORK);
  await expect(page.locator('.step-list')).toContainText('S3 wins term 5 with votes from S1 and S3.');
  expect(mistakes).toEqual([]);
});

test('an impossible state is explained, and bad input is marked at its cell', async ({ open: page }) => {
  await openLab(page, 'raft/three');
  await paste(page, '1 1\n1 2\n1 3');
  await expect(dialog(page).getByRole('status')).toContainText(
    /impossible.*Election restriction.*leader of term 3.*1 of the 2 votes/,
  );
  const cell = page.getByLabel('Log of S2');
  await cell.fill('1 two');
  await expect(cell).toHaveAccessibleDescription(/Entry 2 is “two”/);
  await button(page, 'Start').click();
  await expect(cell).toBeFocused();
  await page.keyboard.press('Escape');
  await button(page, 'Setup').click();
  await expect(cell).toHaveValue('1 two');
});

test('the run behind an answer survives in long links, short links and embeds', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLab(page, 'raft/three?o=lab.state:3/3_3_4/3_3_5,lab.loss:0.2,lab.cut:S1>S2');
  await expect(page.locator('.ask-panel')).toContainText(/S2: no.*S1 is cut off from it/);
  await page.locator('.ask-repairs').getByText('If the network heals').click();
  await expect(page.locator('.ask-answer b')).toContainText([
    'S1: no',
    'S2: yes',
    'S3: yes',
    'Entry 2 (term 3): committed',
  ]);
  await button(page, 'Play run: Entry 3 (term 5), can be lost').click();
  await page.locator('.step-list button').last().click();
  const overwritten = HOMEWORK.map(() => [3, 3, 4, 6]);
  await expectLogs(page, overwritten);
  const { nodes } = await settled(page);
  const { hash } = new URL(page.url());
  for (const link of [hash, pack(hash), `?embed=1${hash}`]) {
    await arrive(page, link);
    await expectLogs(page, overwritten);
    expect((await settled(page)).nodes).toEqual(nodes);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
});

test('a setup sets the size and the network, and undo restores the previous run', async ({ open: page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLab(page, 'pbft/four');
  await (await menuOf(page, 'S2')).getByRole('button', { name: 'Crash S2' }).click();
  await next(page);
  await expect(listedEvents(page).last()).toContainText('X=1 is pre-prepared');
  const before = await settled(page);
  await button(page, 'Setup').click();
  await dialog(page).getByLabel('Servers').selectOption('6');
  await expect(dialog(page)).toContainText('f = 1 and a quorum is n − f = 5');
  await page.getByLabel('Loss (%)').fill('7');
  for (const from of ['S5', 'S6']) await page.getByLabel(`Link from ${from} to S1`).uncheck();
  await button(page, 'Start').click();
  await expect(page.locator('.explanation')).toContainText('The network loses 7% of the messages.');
  expect(decodeURIComponent(page.url())).toContain('o=server:6,lab.loss:0.07,lab.cut:S5>S1_S6>S1');
  await expect(button(page, 'Setup')).toBeFocused();
  await button(page, 'Undo').click();
  expect(await settled(page)).toEqual(before);
  await next(page);
  await expect(listedEvents(page).last()).toContainText('X=1 is prepared');
});

test('on a phone, asking brings the answers into view', async ({ open: page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLab(page, 'raft/figure-8');
  await settled(page);
  await chooseTool(page, 'Ask about this state');
  await expect(page.locator('.ask-answer').first()).toBeInViewport({ ratio: 1 });
});

test('a paste says how its nodes are renamed, and a rejected one gets no verdict', async ({ open: page }) => {
  await openLab(page, 'vr/three');
  await paste(page, 'R0: 0 0\nR1: 0\nR2: 0');
  const box = page.getByLabel('Paste one line per');
  await expect(page.locator('.setup-readings')).toContainText('R0 is S1, R1 is S2 and R2 is S3');
  await expect(dialog(page).getByRole('status')).toContainText('This state can arise.');
  await box.fill('0\n'.repeat(8));
  await expect(box).toHaveAccessibleDescription(/3 to 7 rows/);
  await expect(dialog(page).getByRole('status')).toBeEmpty();
});

test('an ambiguous paste offers its readings, which the keyboard switches', async ({ open: page }) => {
  await openLab(page, 'raft/five');
  await paste(page, 'S1 (leader): (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3: (1,1), crashed, lastApplied 0');
  const readings = page.getByRole('group', { name: /can be read in 2 ways/ });
  await expect(readings.getByLabel('(index, term)')).toBeChecked();
  await expect(page.getByLabel('Log of S1')).toHaveValue('1 1 2');
  await expect(page.getByLabel('Status of S1')).toHaveValue('leader');
  await expect(page.locator('.setup-readings')).toContainText('Line 3: “lastApplied 0” is ignored');
  await readings.getByLabel('(index, term)').press('ArrowRight');
  await expect(page.getByLabel('Log of S1')).toHaveValue('1:1 2:1 3:2');
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByLabel('Log of S1')).toHaveValue('1 1 2');
  await expect(dialog(page).getByRole('status')).toContainText(
    /The state in the grid can arise.*leaves out “lastApplied 0”/,
  );
  await button(page, 'Start').click();
  await expectLogs(page, [[1, 1, 2], [1, 1], [1]]);
  await expect(node(page, 'S1')).toHaveAccessibleName(/leader/i);
  await expect(page.locator('.ask-panel')).toContainText('S3: no. It is down.');
});

test('Paxos reads pairs, and names the place of what it cannot read', async ({ open: page }) => {
  await openLab(page, 'paxos/three');
  await paste(page, 'A1: (20, x)\nA2: ⊥\nA3: (22, y)\nA4: (20, x)\nA5: (18, x)');
  await expect(page.getByLabel('Accepted value of A3')).toHaveValue('y');
  await expect(dialog(page).getByRole('status')).toContainText('This state can arise.');
  await button(page, 'More columns').click();
  await expect(page.getByLabel('Status of A5')).toBeVisible();
  const box = page.getByLabel('Paste one line per');
  await box.fill('A1: (20, x)\nA2: (22, y');
  await expect(box).toHaveAccessibleDescription('Line 2, column 5: “(” is not closed. Add “)”.');
  await button(page, 'Start').click();
  await expect(box).toBeFocused();
});

test('the answers follow a crash, and a switch restarts the servers', async ({ open: page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLab(page, 'raft/figure-7');
  await settled(page);
  await chooseTool(page, 'Ask about this state');
  const panel = page.locator('.ask-panel');
  await expect(panel).toContainText('S1: yes.');
  await (await menuOf(page, 'S1')).getByRole('button', { name: 'Crash S1' }).click();
  await expect(panel).toContainText('S1: no. It is down.');
  await expect(panel).toContainText('S4: yes. S2, S3, S4, S6 and S7 can vote for it.');
  await expect(panel.getByText('If all restart')).toBeInViewport();
  await page.getByRole('switch', { name: 'If all restart' }).press('Shift+Tab');
  for (const key of ['Tab', 'Space']) await page.keyboard.press(key);
  await expect(panel).toContainText('S4: yes. S1, S2, S3, S4, S6 and S7 can vote for it.');
  await button(page, 'Play run: S1, yes').click();
  await page.locator('.step-list button').last().click();
  await expect(page.locator('.step-list')).toContainText(/S1 restarts.*S1 wins term 8/);
  await expect(node(page, 'S1')).toHaveAccessibleName(/leader/i);
});
