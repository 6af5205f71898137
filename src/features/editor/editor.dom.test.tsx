// @vitest-environment dom
import { expect, it, vi } from 'vitest';
import { all, click, eventually, show, text, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { SAMPLE_LESSON } from '../../../tools/testing/sample-lesson.ts';
import { ownLessons, saveLesson } from '../../app/own-lessons/own-lessons.ts';
import { checkText } from './check-text.ts';
import { Findings } from './Findings.tsx';
import { StartPage } from './StartPage.tsx';

withCleanPage();

async function showFindings(source: string) {
  const [outcome, onGoTo] = [await checkText(source), vi.fn()];
  await show(<Findings outcome={outcome} isReading={false} onGoTo={onGoTo} onInsert={vi.fn()} />);
  return { outcome, onGoTo };
}

it('counts the steps and claims of a correct lesson, and lists its hints on request', async () => {
  const { outcome } = await showFindings(SAMPLE_LESSON);
  expect(text('[role=status]')).toBe(`3 steps, ${outcome.claims} claims, all true`);
  expect(all('.findings-bad, .findings-hint')).toEqual([]);
  await click(/teaching hint/);
  expect(texts('.findings-hint .findings-line')).toEqual(outcome.hints.map(({ line }) => `line ${line}`));
});

it('leads to the place of an error', async () => {
  const { outcome, onGoTo } = await showFindings(SAMPLE_LESSON.replace('crash S1', 'crash S9'));
  const { line, column, message } = outcome.problems[0]!;
  expect(text('.findings-bad')).toBe('1 error');
  expect(text('.findings-mistake')).toContain(message);
  await click(all('.findings-mistake button')[0]!);
  expect(onGoTo.mock.calls).toEqual([[line, column]]);
});

it('opens a template, and deletes and restores a saved lesson', async () => {
  const onImported = vi.fn();
  const saved = { id: 'own-sample', markdown: SAMPLE_LESSON, changed: 1 };
  await saveLesson(saved);
  await show(<StartPage onImported={onImported} />);
  await eventually(() =>
    expect([texts('.write-own a'), all('.write-gallery li').length > 1]).toEqual([['Sample'], true]),
  );
  await click(all('.write-gallery button')[1]!);
  expect(onImported.mock.calls).toEqual([[expect.stringContaining(texts('.write-gallery strong')[1]!)]]);
  await click('Delete “Sample”');
  await eventually(() => expect(text('main')).toContain('None yet.'));
  await click('Undo');
  await eventually(() => expect(texts('.write-own a')).toEqual(['Sample']));
  expect(await ownLessons()).toMatchObject([saved]);
});
