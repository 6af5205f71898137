import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/raft.ts';
import { problemLine } from '../../course/lesson/problem.ts';
import { checkLesson } from '../../course/lesson/read.ts';
import { plainProse } from '../../course/lesson/rich-text.ts';
import { restoreLessonFile } from './restore-lesson.ts';

const fence = (name: string, content: string) => `\`\`\`${name}\n${content}\n\`\`\``;
const lessonWith = (body: string) =>
  `## One\n\nS1 wins.\n=> elect S1\n\n${body}\n\n${fence('check', 'S1 is leader')}\n`;

async function checked(text: string, isStrict = false) {
  const parsed = await restoreLessonFile(text, { isReleased: isStrict });
  const problems = parsed.ok ? checkLesson(parsed.lesson, raft, undefined).problems : parsed.problems;
  const blocks = parsed.ok ? parsed.lesson.steps.flatMap((step) => step.blocks) : [];
  return {
    errors: problems.map((one) => problemLine('f', one)).join('\n'),
    warnings: parsed.notices.map((one) => problemLine('f', one)).join('\n'),
    shown: blocks.map((block) => ('prose' in block ? plainProse(block.prose) : `(${block.kind})`)).join(' '),
  };
}

it.each([
  [fence('figure', 'S1 --> S2'), 'S1 --> S2'],
  [fence('Figure 8', 'five logs'), 'five logs'],
  [fence('figure', ''), ''],
  [fence('figure', '+---+\n| a |\n+---+'), '+---+\n| a |'],
  [fence('figure', '<!-- a\n## b'), '<!-- a\n## b'],
  [fence('figure', 'entry 9 of S1'), 'entry 9 of S1'],
  [`${fence('figure', 'S1')}\n\n${fence('figure', 'S2')}`, '(figure) S2'],
  ['- a\n\n  ```figure\n  nested\n  ```', 'nested'],
  ['> [!key]\n> ```figure\n> quoted\n> ```', 'quoted'],
  [fence('log', 'pause S1'), 'pause S1'],
  [fence('', 'S1 is paused'), 'S1 is paused'],
  [fence('sh', 'stop'), 'stop'],
  ['$$ is the process id.', '$$ is the process id.'],
  ['With `a => b`, a timeout => crash S1', 'With a => b, a timeout => crash S1'],
  ['- → elect S2 again', '→ elect S2 again'],
])('%j, which an earlier release displayed, is still displayed, with a warning', async (body, text) => {
  const { errors, warnings, shown } = await checked(lessonWith(body));
  expect(errors).toBe('');
  expect(shown).toContain(text);
  expect(warnings).toMatch(/^f:[6-9]:|^f:10:/);
});

const TYPO = fence('figure', 'RequestVot S1 -> S2');
const ADVICE = /f:7:1 .*"RequestVot".*RequestVote/;

it('explains a typo in a block that may be code', async () => {
  const { warnings } = await checked(lessonWith(TYPO));
  expect(warnings).toContain('shown as code');
  expect(warnings).toMatch(ADVICE);
});

it.each([
  ['has a headline', '> [!headline] S1 wins.', false],
  ['has a valid figure with a label', `Next.\n=> stop\n\n${fence('figure', 'S1 "leader"')}`, false],
  ['belongs to the course', '', true],
])('fails for that typo in a lesson that %s', async (_, rest, isStrict) => {
  expect((await checked(lessonWith(`${TYPO}\n\n${rest}`), isStrict)).errors).toMatch(ADVICE);
});

it.each([
  [lessonWith(`${TYPO}\n\n=> crash S1`), 'is not true'],
  ['## One\n\nS1 wins.\n⇒ elect S1\n⇒ crash S9\n', 'no node "S9"'],
  [lessonWith('Two fail. => crash S2 => crash S9'), 'no node "S9"'],
  [lessonWith(fence('log', 'crash S2\npause S1')), 'unknown block'],
])('still fails for %j', async (text, message) => {
  expect((await checked(text)).errors).toContain(message);
});

it('keeps the figures and arrows of a lesson that passes', async () => {
  expect(await checked(lessonWith(`S2 fails.\n⇒ crash S2\n\n${fence('figure', 'S2')}`))).toEqual({
    errors: '',
    warnings: '',
    shown: 'S1 wins. (do) S2 fails. (do) (figure) (check)',
  });
});
