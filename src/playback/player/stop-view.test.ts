import { describe, expect, it } from 'vitest';
import { type Lesson, plain, plainProse } from '../../course/lesson/lesson.ts';
import { parseLesson } from '../../course/lesson/parser/parse.ts';
import { stopOutlinesOf } from '../../course/lesson/stops.ts';
import { previewStop, type StopPlace, type StopScreen, type StopView, stopView } from './stop-view.ts';

function lessonOf(body: string, lang = 'en'): Lesson {
  const parsed = parseLesson(`---\nlang: ${lang}\ncluster:\n  nodes: [S1, S2, S3]\n---\n\n${body}`);
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  return parsed.lesson;
}

/** The view of every stop. */
function views(lesson: Lesson, position?: Partial<StopPlace>, screen?: StopScreen): readonly StopView[] {
  const stops = lesson.steps.flatMap((step, i) => stopOutlinesOf(step, i));
  return stops.map((_, index) => stopView(lesson, stops, { ...position, index }, screen));
}

const question = (text: string, claims: readonly string[], attributes = ''): string =>
  [
    `\`\`\`predict ${attributes}`,
    text,
    ...['[x] A', '[ ] B'].map((option, i) => `- ${option}${claims[i] ? ` := ${claims[i]}` : ''}`),
    'Why: So.',
    '```',
  ].join('\n');

const ROLES = ['S1 is leader', 'S2 is leader'];
const LOGS = ['log of S2 is 1', 'log of S2 is empty'];

describe('a question that is answered two stops later', () => {
  const lesson = lessonOf(`## One

Before.
=> timeout S1

> [!detail]
> A note.

${question('Who wins?', ROLES)}

During.
=> deliver S1 -> S2

Last.
=> settle

Outcome.

> [!key]
> The point.

## Two

Next step.
`);
  const moving = { isMoving: true };
  const projected = { isProjected: true };

  it('is open, pending and then answered, and does not reach the next step', () => {
    const states = (all: readonly StopView[]) => all.map(({ question }) => question?.state);
    expect(states(views(lesson))).toEqual(['open', 'pending', 'answered', undefined]);
    expect(states(views(lesson, moving))).toEqual([undefined, 'pending', 'pending', undefined]);
  });

  it('shows an outcome only after its animation', () => {
    const said = ({ text }: StopView) => text.map(({ prose }) => plainProse(prose));
    expect(said(views(lesson)[2]!)).toEqual(['Last.', 'Outcome.', 'The point.']);
    expect(said(views(lesson, moving)[1]!)).toEqual(['During.']);
    expect(said(views(lesson, moving)[2]!)).toEqual([]);
    expect(said(views(lesson, { ...moving, turn: 'read' })[2]!)).toEqual(['Last.']);
    expect(plainProse(views(lesson)[2]!.lead)).toBe('Last.');
  });

  it('keeps the question among the revealed blocks, and makes it current again with its answer', () => {
    const asked = views(lesson).map(({ revealed }) => revealed.find(({ question }) => question));
    expect(asked.map((one) => one?.isCurrent)).toEqual([true, false, true, undefined]);
  });

  it('hides hints on the way to it and while it is open, and on the projector until it is answered', () => {
    const hints = (all: readonly StopView[]) => all.map(({ hidden }) => hidden.hints);
    expect(hints(views(lesson))).toEqual([true, false, false, false]);
    expect(hints(views(lesson, {}, projected))).toEqual([true, true, false, false]);
    expect(hints(views(lesson, moving))).toEqual([true, false, false, false]);
    expect(hints(views(lesson, moving, projected))).toEqual([true, true, true, false]);
  });

  it('hides the caption while the answer plays', () => {
    expect(views(lesson, moving).map(({ hidden }) => hidden.caption)).toEqual([true, true, true, false]);
  });

  it('names the violations of a what-if, but never the rules that fired', () => {
    const whatIf = { isWhatIf: true };
    expect(views(lesson)[0]!.hidden).toEqual({
      hints: true,
      caption: true,
      violations: true,
      firedRules: true,
    });
    expect(views(lesson, whatIf)[0]!.hidden).toEqual({
      hints: false,
      caption: false,
      violations: false,
      firedRules: true,
    });
    expect(views(lesson, whatIf, projected)[0]!.hidden).toMatchObject({ hints: true, violations: false });
  });

  it('holds back self-study notes until the answer', () => {
    expect(views(lesson).map(({ notes }) => notes.length)).toEqual([0, 0, 1, 0]);
    expect(views(lesson, moving)[2]!.notes).toEqual([]);
  });
});

describe('the main picture', () => {
  const main = (lesson: Lesson, position?: Partial<StopPlace>, screen?: StopScreen) =>
    views(lesson, position, screen).map(({ mainPanels }) => mainPanels.join());
  const asking = (text: string, claims: readonly string[], lang?: string, show = 'show=network,logs') =>
    lessonOf(`## One {#one ${show}}\n\nGo.\n=> elect S1\n\n${question(text, claims)}\n=> settle\n`, lang);

  it('follows an English question, but not during the events that lead up to it', () => {
    expect(main(asking('Which entry remains?', []))).toEqual(['logs', 'logs']);
    expect(main(asking('Which entry remains?', []), { isMoving: true })).toEqual(['', 'logs']);
    expect(main(asking('Who is next?', []))).toEqual(['', '']);
  });

  it('returns to the network for an answer about roles', () => {
    expect(main(asking('Whose log wins?', ROLES))).toEqual(['logs', '']);
  });

  it('follows the claims in another language, and ignores words that look English', () => {
    expect(main(asking('Was bleibt?', LOGS, 'de'))).toEqual(['logs', 'logs']);
    expect(main(asking('Wer hat den höchsten Index?', ROLES, 'de'))).toEqual(['', '']);
  });

  it('is the panel that the step shows, for a question in another language without claims', () => {
    expect(main(asking('Wie viele Einträge hat S2?', [], 'de'))).toEqual(['logs', 'logs']);
    expect(main(asking('Wie viele Einträge hat S2?', [], 'de', ''))).toEqual(['', '']);
  });

  it('follows a sentence only where there is no room for two pictures', () => {
    const lesson = lessonOf('## One\n\nAn entry.\n=> elect S1\n\nAnother entry.\n=> settle\n');
    expect(main(lesson)).toEqual(['', 'logs']);
    expect(main(lesson, {}, { hasOnePicture: true })).toEqual(['logs', 'logs']);
  });

  it('is what the question, else the stop, else the step names', () => {
    const lesson = lessonOf(`## One {show=network,logs,machine,messages focus=machine}

An entry.
=> elect S1

Another entry. {focus=network}
=> settle

Third. {focus=logs}
=> write X=1 to S1

${question('Which entry?', LOGS, 'focus=messages')}

=> settle
`);
    const named = (position = {}) => views(lesson, position).map(({ focus }) => focus);
    expect(named()).toEqual(['machine', 'network', 'messages', 'messages']);
    expect(named({ isMoving: true })).toEqual(['machine', 'network', 'logs', 'messages']);
    // The words no longer count.
    expect(main(lesson)).toEqual(['', '', '', '']);
  });
});

describe('the picture of a step in an overview', () => {
  const asked = (text: string, action: string): string =>
    `${question(text, [])}\n\nIt goes on.\n=> ${action}`;
  const lesson = lessonOf(
    [
      '## Before\n\nS1 wins.\n=> elect S1',
      `## Twice\n\n${asked('First?', 'crash S1')}\n\n${asked('Second?', 'elect S2')}`,
      '## After\n\nS1 returns.\n=> restart S1',
    ].join('\n\n'),
  );
  const stops = lesson.steps.flatMap((step, i) => stopOutlinesOf(step, i));
  const [first = -1, second = -1] = stops.flatMap(({ asks }, i) => (asks === undefined ? [] : i));
  const endOf = (step: number): number => stops.findLastIndex((stop) => stop.step === step);
  const previews = (index: number, isMoving = false) =>
    lesson.steps.map((_, step) => previewStop(lesson, stops, step, { index, isMoving }));

  it('stops at the first question that is still to be answered', () => {
    expect(previews(0)).toEqual([endOf(0), first, endOf(2)]);
  });

  it('is left out for the steps after an open question, until its answer has played', () => {
    expect(previews(first)).toEqual([endOf(0), first, undefined]);
    expect(previews(second)).toEqual([endOf(0), second, undefined]);
    expect(previews(endOf(1), true)).toEqual([endOf(0), second, undefined]);
  });

  it('shows the end once every question is answered', () => {
    expect(previews(endOf(1))).toEqual([endOf(0), endOf(1), endOf(2)]);
  });
});

describe('headlines', () => {
  const body = `## One

> [!headline] Above the text

First.
=> timeout S1

Its outcome.

Second.

> [!headline] Above the \`actions\`

=> deliver S1 -> S2

${question('Who wins?', ROLES)}

> [!headline] The reason

=> settle
=> reveal

Without one.
=> crash S1
`;
  const shown = (position = {}) =>
    views(lessonOf(body), position).map(({ headline }) => headline && plain(headline));

  it('belong to the stop in which they stand, and below a question to its answer', () => {
    expect(shown()).toEqual(['Above the text', 'Above the actions', 'The reason', undefined]);
  });

  it('withhold an answer while it plays', () => {
    expect(shown({ isMoving: true })[2]).toBe('Above the actions');
  });

  it('change neither the script nor the ids', () => {
    const [spoken, bare] = [lessonOf(body), lessonOf(body.replace(/^> .*/gm, ''))];
    expect([spoken.script, spoken.steps[0]!.stops]).toEqual([bare.script, bare.steps[0]!.stops]);
  });

  it.each([
    ['> [!headline] A\n\n> [!headline] B', /already has a headline, in line 11/],
    [`> [!headline] ${'word '.repeat(40)}`, /at most 160 characters/],
    ['=> stop\n\n> [!headline]', /is empty/],
  ])('are refused as %j', (notes, message) => {
    expect(() => lessonOf(`## One\n\nText.\n\n${notes}\n`)).toThrow(message);
  });
});

it('leaves out the run’s violations beside a table, unless the stop acts or the reader does', () => {
  const table = '```figure\n| a | b |\n| c | d |\n```';
  const lesson = lessonOf(`## One\n\nActs.\n=> crash S1\n\n${table}\n\nCompares.\n=> stop\n\n${table}\n`);
  expect(views(lesson).map(({ hidden }) => hidden.violations)).toEqual([false, true]);
  expect(views(lesson, { isWhatIf: true })[1]!.hidden.violations).toBe(false);
});
