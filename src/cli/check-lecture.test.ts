import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { redirects } from '../stored/ids/redirects.ts';
import { bundledOutlines } from '../../tools/demos/demos-on-file.ts';
import { checkLecture } from './check-lecture.ts';
import { EXIT } from '../node/command.ts';

const course = new Map(bundledOutlines().map(([id, outline]) => [id, () => outline]));
const check = (body: string) => checkLecture(`---\nlecture: 1\n---\n${body}`, course);

it.each([
  ['## {step=raft-log-repair/probee}', 4, 'did you mean "probe"'],
  ['## {step=nothing/here}', 4, 'no lesson "nothing"'],
  ['## {demo=figur-8}', 4, 'did you mean "figure-8"'],
  ['## {step=demo--figure-8/two}', 4, 'no lesson'],
  ['## {practice=raft-election/0}', 4, 'not a question number'],
  ['## {lab="#/lab/raft/nothing"}', 4, 'no scenario'],
  ['## A\n\n> [!speaker] Note\n\n![A cat](cat.png)', 8, '"cat.png" was not found'],
  ['## A\n```predict\nQ?\n- [x] A\n- [ ] B\n```\n```predict\nR?\n- [x] A\n```', 10, 'at least two options'],
])('reports %j', async (body, line, message) => {
  const result = await check(body);
  expect(result).toMatchObject({ exitCode: EXIT.failed, problems: [{ line }] });
  expect(result.problems[0]!.message).toContain(message);
});

it('accepts the former id of every step that has moved', async () => {
  const body = [...redirects.steps.keys()].map((step) => `## {step=${step}}`).join('\n');
  expect((await check(body)).problems).toEqual([]);
});

it.each([
  'trap/waits S1 waits.',
  'trap / waits: S1 waits.',
  'trap/waits; S1 waits.',
  'trap: S1 waits.',
  'trap waits: S1 waits.',
])('names the mistyped line %j of a rewording, and keeps its words', async (typed) => {
  const block = (line: string) => `## {demo=figure-8}\n~~~reword\ntwo/write-b: S1 crashes,\n${line}\n~~~`;
  const { problems, lecture } = await check(block(typed));
  expect(problems).toContainEqual(
    expect.objectContaining({ line: 7, message: 'this sentence names no stop' }),
  );
  expect(lecture!.items[0]!.reworded).toContain('S1 waits.');
  expect((await check(block('and so S5 leads: it has 3/5 of the votes.'))).problems).toEqual([]);
});

it('counts the time of a demonstration', async () => {
  expect(await check('## {demo=figure-8}')).toMatchObject({
    exitCode: EXIT.ok,
    summary: '1 item, 9 minutes',
  });
});

it.each([
  ['', /^1 item, \d+ minutes$/],
  ['to=two', /^1 item, \d+ minutes without from= and to=$/],
  ['from=two', /^1 item, \d+ minutes without from= and to=$/],
  ['to=two time=3m', /^1 item, 3 minutes$/],
])('says whether it knows the time of an earlier edition’s demonstration with %j', async (words, summary) => {
  expect((await check(`## {demo=figure-8 release=1.3.0 ${words}}`)).summary).toMatch(summary);
});

it('checks the claims of a contained lesson', async () => {
  const body = `## {step=own-a/the-first-step time=3m}\n~~~lesson own-a\n${readFileSync('src/features/editor/gallery/empty.md', 'utf8')}~~~`;
  expect(await check(body)).toMatchObject({ exitCode: EXIT.ok, summary: '1 item, 3 minutes' });
  expect((await check(body.replace('S1 is leader', 'S2 is leader'))).exitCode).toBe(EXIT.failed);
});

it('checks the claims and the first step of an edited passage', async () => {
  const body = `## {step=raft-log-repair/the-first-step time=3m}\n~~~edited-passage\n${readFileSync('src/features/editor/gallery/empty.md', 'utf8')}~~~`;
  const errorsIn = async (text: string) => (await check(text)).problems.map(({ message }) => message);
  expect(await check(body)).toMatchObject({ exitCode: EXIT.ok, summary: '1 item, 3 minutes' });
  expect(await errorsIn(body.replace('S1 is leader', 'S2 is leader'))).toEqual([
    expect.stringContaining('of its edited passage'),
  ]);
  expect(await errorsIn(body.replace('the-first-step', 'probe'))).toEqual([
    expect.stringContaining('write {#probe}'),
  ]);
  expect(await errorsIn(body.replace(/\{.*/, 'A slide'))).toEqual(['this edited passage belongs to no item']);
});

it('names the line of a missing image tag, and accepts a question on a slide', async () => {
  const file = readFileSync('e2e/fixtures/lectures/other-slide-habits.md', 'utf8');
  const { lecture, problems, warnings } = await checkLecture(file, new Map());
  expect(lecture!.items.map(({ target }) => target)).toContain('raft-log-repair/nap');
  const lines = (found: typeof problems) => found.map(({ line }) => file.split('\n')[line - 1]);
  expect(lines(problems)).toEqual(['<img src="a.png" width="200">']);
  expect(lines(warnings)).toEqual([]);
});

it('warns of a correction to the protocol, and passes', async () => {
  const result = await check('## {lab="#/lab/raft/three?seed=1&at=40&rev=2"}');
  expect(result).toMatchObject({ exitCode: EXIT.ok, problems: [], warnings: [{ line: 4 }] });
  expect(result.warnings[0]!.message).toContain('was corrected');
});

it('lists a changed step as a warning, and says how to settle it', async () => {
  const body = '## {step=paxos-four-phases/promise}';
  const results = await Promise.all([check(body), check(body.replace('}', ' release=0.8.0}'))]);
  expect(results.map(({ exitCode }) => exitCode)).toEqual([EXIT.ok, EXIT.ok]);
  expect(results[0].warnings[0]!.hint).toContain('"release: 0.8.0" or');
  expect(results[1].warnings[0]!.hint).toContain('step=paxos-dies-in-accept/promise');
  const settled = await check(`## {${/step=.*/.exec(results[1].warnings[0]!.hint!)![0]}}`);
  expect(settled).toMatchObject({ exitCode: EXIT.ok, warnings: [] });
});
