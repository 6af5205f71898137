import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { retiredLessonText } from '../../../tools/release/retired-lessons.ts';
import { limits } from '../../course/lesson/limits.ts';
import { checkText } from './check-text.ts';

// A frozen clock makes the result independent of machine load.
const checked = (text: string) => checkText(text);

/** Wraps a body in minimal lesson source. */
const lesson = (body: string, head = '') => `---
id: x
title: X
protocol: raft
level: beginner
minutes: 1
objectives: [a]
cluster:
  nodes: [S1, S2, S3]
${head}---

## One {#one time=1m}

${body}
`;
const doing = (...lines: readonly string[]) => lesson(`\`\`\`do\n${lines.join('\n')}\n\`\`\``);

describe('the gallery', () => {
  const folder = new URL('./gallery/', import.meta.url);
  it.each(readdirSync(folder))('%s plays and all its claims hold', async (name) => {
    const { lesson: played, problems, claims } = await checked(readFileSync(new URL(name, folder), 'utf8'));
    expect(problems).toEqual([]);
    expect(played?.steps.length).toBeGreaterThan(0);
    expect(claims).toBeGreaterThan(0);
  });

  it('produces no teaching hints', async () => {
    for (const name of readdirSync(folder)) {
      const { hints } = await checked(readFileSync(new URL(name, folder), 'utf8'));
      expect({ name, hints }).toEqual({ name, hints: [] });
    }
  });
});

describe('a lesson without front matter', () => {
  it('plays with the default nodes', async () => {
    const { lesson: played, problems } = await checked(
      '## Who leads?\nFive servers.\n```predict\nWho has used Kubernetes?\n- I have\n- Not yet\n```\n```do\nelect S5\n```\n',
    );
    expect(problems).toEqual([]);
    expect(played?.steps).toHaveLength(1);
  });

  it('reports errors of all kinds together', async () => {
    const { problems } = await checked(
      '## One\n```do\nelct S1\n```\n```predict pick=node\nWho?\n- [x] S7 := S1 is leader\n```\n```chek\nS1 is leader\n```',
    );
    expect(problems.map(({ line, hint }) => [line, hint])).toEqual([
      [3, 'did you mean "elect"?'],
      [5, 'write each as - [ ] text'],
      [7, expect.stringContaining('did you mean "S')],
      [9, 'did you mean "check"?'],
    ]);
  });
});

describe('a step that starts from an unexpected state', () => {
  const twice = `## One
\`\`\`do
elect S1
settle
\`\`\`
## Two
\`\`\`do
# from another lesson
elect S1
settle
\`\`\`
\`\`\`check
term of S1 is 1
\`\`\``;

  it('gets a suggested reset that fixes it', async () => {
    const { problems } = await checked(twice);
    expect(problems).toMatchObject([{ line: 9, insert: { line: 9, text: 'reset' } }]);
    expect(problems[0]?.hint).toContain('make "reset" its first action');
    const lines = twice.split('\n');
    expect((await checked(lines.toSpliced(8, 0, 'reset').join('\n'))).problems).toEqual([]);
  });

  it('gets no suggestion if a reset would not help', async () => {
    const { problems } = await checked(twice.replace('is 1', 'is 7'));
    expect(problems[0]?.insert).toBe(undefined);
  });
});

describe('a skipped step', () => {
  it('still runs, so the claims of other steps hold', async () => {
    const text = retiredLessonText('raft-terms-and-votes');
    const ids = [...text.matchAll(/^## .*\{#(\w+)/gm)].map(([, id]) => id!);
    expect(ids.length).toBeGreaterThan(8);
    const skipped = ids.filter((_, i) => i % 2 === 0);
    const shorter = skipped.reduce((said, id) => said.replace(`{#${id}`, `{#${id} skip=yes`), text);
    const { lesson: played, problems } = await checked(shorter);
    expect(problems).toEqual([]);
    expect(played?.steps.map(({ id }) => id)).toEqual(ids.filter((id) => !skipped.includes(id)));
    // Deleting the step does break later claims.
    const cut = text.replace(/^## [^\n]*\{#dice[\s\S]*?(?=^## )/m, '');
    expect((await checked(cut)).problems).not.toEqual([]);
  });
});

describe('a text that cannot be played', () => {
  it('reports a misspelled verb with its line and a suggestion', async () => {
    const { lesson: played, problems } = await checked(doing('elect S1', 'setle'));
    expect(played === undefined).toBe(true);
    expect(problems).toMatchObject([{ line: 16, hint: 'did you mean "settle"?' }]);
  });

  it('still has a preview if a claim is false', async () => {
    const { lesson: played, problems } = await checked(lesson('```check\nS1 is leader\n```'));
    expect(played?.id).toBe('x');
    expect(problems).toHaveLength(1);
  });
});

describe('a lesson that exceeds limits', () => {
  const refused = async (text: string, why: RegExp) => {
    const { lesson: played, problems } = await checked(text);
    expect(played === undefined).toBe(true);
    expect(problems[0]?.message).toMatch(why);
    return problems.length;
  };

  it('is rejected at the line that exceeds the event limit', async () => {
    const { problems } = await checked(doing('elect S1', 'release timers', 'run until S1 is down'));
    expect(problems[0]).toMatchObject({ line: 17 });
    expect(problems[0]?.message).toMatch(/limit of 2000 events/);
  });

  it('is rejected for its length before parsing', async () => {
    // No other errors are reported.
    expect(await refused('a'.repeat(1_000_000), /characters/)).toBe(1);
    expect(
      await refused(lesson(`${'a '.repeat(limits.lineLength)}\n\n\`\`\`do\nsetle\n\`\`\``), /this line has/),
    ).toBe(1);
  });

  it('is rejected for too many actions, emphasis marks or options', async () => {
    await refused(
      doing(...Array.from({ length: limits.actions + 1 }, () => 'heal')),
      /actions in one lesson/,
    );
    const marks = Array.from({ length: 40 }, (_, i) => '*'.repeat(1 + (i % 2)));
    const deep = `${marks.map((mark) => `${mark}a `).join('')}b${marks
      .reverse()
      .map((mark) => ` a${mark}`)
      .join('')}`;
    await refused(lesson(deep), /emphasis is nested/);
    const options = Array.from(
      { length: limits.options + 1 },
      (_, i) => `- [${i ? ' ' : 'x'}] a := leaders are 0`,
    );
    await refused(
      lesson(`\`\`\`predict pick=one\nq\n${options.join('\n')}\nWhy: w\n\`\`\``),
      /options in one question/,
    );
  });
});
