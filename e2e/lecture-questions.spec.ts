/** A lecturer's own questions: in the builder, on the projector, for readers, on paper and in an assignment. */
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type Locator, type Page } from '@playwright/test';
import { faultsOf } from './checks.ts';
import { expectDrawn } from './decks/travel-helpers.ts';
import { mistakesOf, node, test } from './helpers.ts';
import {
  button,
  download,
  field,
  importLecture,
  itemTitles,
  openPresenter,
  saved,
  screenTitle,
} from './lecture-helpers.ts';
import { exit, Lms } from './lms.ts';
import { addQuestion, importTwoPages, PAGE_COLORS, presentItem, QUESTION } from './question-helpers.ts';

const WRITTEN = `## Majorities

Any two of them overlap.

\`\`\`predict
${QUESTION.text}
- [ ] One
- [x] Two
Why: ${QUESTION.why}
\`\`\`

##

\`\`\`predict
Which protocol do you prefer?
- Raft
- Paxos
\`\`\`

## {lab="#/lab/raft/three?seed=1&at=40"}

\`\`\`predict pick=many
Which servers can vote?
- [x] The leader
- [x] The followers
- [ ] The client
\`\`\``;

async function importText(page: Page, body: string): Promise<string> {
  const file = test.info().outputPath('lecture.md');
  writeFileSync(file, `---\nlecture: 1\nid: own-questions\ntitle: Questions\n---\n\n${body}\n`);
  return importLecture(page, file);
}

const screen = (page: Page): Locator => page.locator('.presentation-screen');
const boxOf = async (place: Locator) => (await place.boundingBox())!;

test('a question is added to a page, asked below it, counted by hand and answered @ci', async ({ page }) => {
  const mistakes = mistakesOf(page);
  await importTwoPages(page);
  await addQuestion(page, QUESTION);
  await expect(page.locator('.builder-item').first()).toContainText('Question');
  await expect(page.getByRole('textbox', { name: /^Description, for/ })).toHaveValue('');
  await presentItem(page);
  const picture = screen(page).locator('canvas[data-page="1"]');
  await expect(picture).toBeVisible();
  await expect(screen(page)).not.toContainText(QUESTION.text);
  const presenter = await openPresenter(page);
  await expect(presenter.getByText('Next: the question')).toBeVisible();

  await button(presenter, 'Next').click();
  const question = screen(page).getByRole('region', { name: 'Question' });
  await expect(question.getByRole('radio')).toHaveText([/One/, /Two/, /Three/]);
  const [above, below] = [await boxOf(picture), await boxOf(question)];
  expect(above.y + above.height).toBeLessThanOrEqual(below.y);
  expect(above.height).toBeGreaterThan(page.viewportSize()!.height * 0.6);
  await expect(screen(page)).not.toContainText(/Correct|still form/);
  await expect(presenter.getByRole('region', { name: 'Notes' })).toContainText(QUESTION.why);
  expect(await faultsOf(page)).toEqual([]);
  for (const key of ['2', '2', '1']) await page.keyboard.press(key);
  await expect(question).toContainText('3 hands counted');

  await button(presenter, 'Reveal').click();
  await expect(question.getByRole('radio', { name: /Correct: Two/ })).toBeVisible();
  await expect(screen(page)).toContainText(QUESTION.why);
  await page.keyboard.press('PageDown');
  await expect(screen(page).getByRole('region', { name: 'Results of the vote' }).getByRole('img')).toHaveText(
    ['1', '2', '0'],
  );
  await page.keyboard.press('PageDown');
  await expect(screenTitle(page)).toHaveText('Elections');
  expect(mistakes).toEqual([]);
});

test('the form says what is missing, loses nothing, and leaves the slide’s text alone', async ({ page }) => {
  await importText(page, '## Majorities');
  await button(page, 'Add question').click();
  await field(page, 'Question').fill('Is x := 1 safe?');
  await button(page, 'Save').click();
  await expect(page.getByRole('alert')).toHaveText('Write at least two options.');
  await expect(page.getByRole('dialog')).toContainText('opinion poll');
  expect(await faultsOf(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await button(page, 'Add question').click();
  await expect(field(page, 'Question')).toHaveValue('Is x := 1 safe?');
  await field(page, 'Option 1').fill('Yes');
  await field(page, 'Option 2').fill('No');
  await button(page, 'Save').click();
  const questions = page.getByRole('region', { name: 'Questions' });
  await expect(questions).toContainText('Opinion poll');

  const typed = 'Code:\n\n```\nx = 1\n```\n\nNote: private\n';
  await field(page, 'Slide text').pressSequentially(typed);
  await expect(field(page, 'Slide text')).toHaveValue(typed);
  await expect(questions.getByRole('listitem')).toHaveText(['Yes', 'No']);
  await button(page, 'Remove question').click();
  await expect(questions.getByRole('listitem')).toHaveCount(0);
  await expect(field(page, 'Slide text')).toHaveValue(typed);
  await button(page, 'Undo').click();
  await expect(questions).toContainText('Is x := 1 safe?');
});

test('a faulty block is named, never projected, and can be repaired in the form', async ({ page }) => {
  await importText(page, '## Majorities\n\n```predict\nWhich?\n- [x] Two\n- [x] Four\n```');
  await expect(page.locator('.builder-form .notice')).toContainText(
    'Question 1 is not asked: a second option is marked correct',
  );
  await expect(page.locator('.builder-preview')).not.toContainText('Two');
  await button(page, 'Edit question').click();
  await button(page, 'Save').click();
  await expect(page.locator('.builder-form .notice')).toHaveCount(0);
  await expect(page.locator('.builder-preview')).toContainText('Which?');
});

test('a reader’s answers are scored without the poll, and survive a rewording', async ({ page }) => {
  const address = await importText(page, WRITTEN);
  await expect(itemTitles(page).nth(1)).toHaveText('Which protocol do you prefer?');
  await page.goto(`${address}/read`);
  await button(page, 'Next').click();
  await page.getByRole('radio', { name: /Two/ }).click();
  await expect(page.getByText(QUESTION.why)).toHaveCount(0);
  await button(page, 'Check answer').click();
  await expect(page.locator('article').getByText(`Correct. ${QUESTION.why}`)).toBeVisible();
  expect(await faultsOf(page)).toEqual([]);
  await button(page, 'Next').click();
  await page.getByRole('region', { name: 'Poll' }).getByRole('radio', { name: /Paxos/ }).click();
  await button(page, 'Next').click();
  await expect(node(page, 'S1')).toBeVisible();
  await page.getByRole('checkbox', { name: /The leader/ }).click();
  await button(page, 'Check answer').click();
  await expect(page.locator('article').getByText('Not quite.')).toBeVisible();
  await button(page, 'Next').click();
  await expect(page.getByText('Your answers: 1 of 2 points')).toBeVisible();

  await page.goto(`${address}/edit/majorities`);
  await button(page, 'Edit question').click();
  await field(page, 'Question').fill('How many can fail?');
  await field(page, 'Option 2').fill('Two servers');
  await button(page, 'Save').click();
  await button(page, 'Duplicate').click();
  await saved(page);
  await page.goto(`${address}/read/end`);
  await expect(page.locator('.lecture-found p')).toHaveText([
    'How many can fail?Correct',
    'How many can fail?Not answered',
    'Which servers can vote?Incorrect',
  ]);
});

test('the clicker reveals the answer beside a lab moment that is running', async ({ page }) => {
  const address = await importText(page, WRITTEN);
  await page.goto(`${address}/present/lab`);
  await expect(screen(page).getByRole('checkbox')).toHaveCount(3);
  await page.keyboard.press('k');
  await expect(screen(page).locator('.presentation-off')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(screen(page).getByRole('checkbox', { name: /Correct:/ })).toHaveCount(2);
  await page.keyboard.press('PageDown');
  await expect(screen(page)).toContainText('End of the lecture.');
});

test('handouts print the pages, and the answer beside its question only for the lecturer', async ({
  page,
}) => {
  await importTwoPages(page);
  await addQuestion(page, QUESTION);
  const address = page.url().replace(/\/edit.*/, '');
  const sheets = page.locator('.sheet:not(.handout-measure)');
  await page.goto(`${address}/handout/students`);
  await expect(sheets.getByRole('img', { name: /Any two of them overlap/ })).toBeVisible();
  await expect(sheets.getByRole('img', { name: 'Elections' })).toBeVisible();
  await expect(sheets.first()).toContainText(QUESTION.text);
  await expect(sheets.first()).not.toContainText(/✓|still form/);
  await expect(sheets.last().locator('.paper-answer')).toContainText(`Option 2: Two${QUESTION.why}`);
  await page.goto(`${address}/handout/notes`);
  await expect(sheets.locator('.paper-right')).toContainText('Two');
});

test('an assignment scores the questions and not the poll', async ({ page }) => {
  test.slow();
  await importText(page, WRITTEN);
  await button(page, 'Export').click();
  await page.getByRole('link', { name: 'Assign', exact: true }).click();
  await expect(page.getByText('with 2 questions worth 2 points')).toBeVisible();
  await page.goto(pathToFileURL(await download(page, 'Assignment page (.html)')).href);
  await expect(button(page, 'Start')).toBeVisible();
  for (const box of await page.getByRole('textbox').all()) await box.fill('Ada');
  await button(page, 'Start').click();
  await button(page, 'Next').click();
  await button(page, 'Show answer').click();
  await button(page, 'Back to the question').click();
  await page.getByRole('radio', { name: /Two/ }).click();
  for (const name of ['Check answer', 'Next', 'Next']) await button(page, name).click();
  await page.getByRole('checkbox', { name: /The client/ }).click();
  for (const name of ['Check answer', 'Next']) await button(page, name).click();
  const results = JSON.parse(readFileSync(await download(page, 'Save results file'), 'utf8')) as object;
  expect(Object.values(results).find(Array.isArray)).toMatchObject([
    { label: QUESTION.text, score: 1 },
    { label: 'Which servers can vote?', score: 0 },
  ]);
});

test('an LMS gets the score of a lecturer’s questions, and keeps the answers', async ({ page }) => {
  const mistakes = mistakesOf(page);
  await importTwoPages(page);
  await addQuestion(page, QUESTION);
  await itemTitles(page).nth(1).click();
  await addQuestion(page, {
    text: 'Who can vote?',
    options: ['Leaders', 'Followers', 'Clients'],
    correct: [1, 2],
  });
  await button(page, 'Export').click();
  await page.getByRole('link', { name: 'Assign', exact: true }).click();
  const zip = await download(page, 'SCORM package (.zip)');
  const lms = new Lms();
  let view = await lms.launch(page, zip, 'Ada');
  const press = (name: string) => view.getByRole('button', { name, exact: true }).click();
  await expectDrawn(view, PAGE_COLORS[0]);
  await press('Next');
  await view.getByRole('radio', { name: /Two/ }).click();
  await press('Check answer');
  await expect(view.getByText(QUESTION.why).first()).toBeVisible();
  await expect
    .poll(() => lms.records.Ada?.core)
    .toMatchObject({ lesson_status: 'incomplete', score: { raw: '50' } });
  await exit(page);

  view = await lms.launch(page, zip, 'Ada');
  await expect(view.locator('.option-picked.option-right')).toHaveText(/Two/);
  await press('Next');
  await expectDrawn(view, PAGE_COLORS[1]);
  await press('Next');
  for (const name of [/Leaders/, /Followers/]) await view.getByRole('checkbox', { name }).click();
  await press('Check answer');
  await exit(page);
  expect(lms.records.Ada!.core).toMatchObject({ lesson_status: 'completed', score: { raw: '100' } });
  expect(mistakes).toEqual([]);
});

test('a slide can have its image beside its text', async ({ page }) => {
  const image = `data:image/svg+xml;base64,${btoa('<svg xmlns="http://www.w3.org/2000/svg" width="800" height="600"/>')}`;
  await importText(page, `## Logs\n\n- The leader appends\n- Followers copy\n![Three logs](${image})`);
  await page.getByLabel('Image beside text').check();
  await saved(page);
  await presentItem(page);
  const picture = screen(page).getByRole('img', { name: 'Three logs' });
  await expect(picture).toBeVisible();
  const [left, right] = [await boxOf(screen(page).getByRole('list')), await boxOf(picture)];
  expect(left.x + left.width).toBeLessThanOrEqual(right.x);
  expect(left.y).toBeGreaterThan(right.y);
  expect(left.y).toBeLessThan(right.y + right.height);
});
