import { expect, it } from 'vitest';
import { raft } from '../../../protocols/raft/raft.ts';
import { parseLesson } from '../parser/parse.ts';
import { checkClaims } from '../checks/check-claims.ts';

function play(body: string, head = '') {
  const parsed = parseLesson(
    `---\ncluster: { nodes: [S1, S2, S3] }\n${head}---\n## A\n=> elect S1\n=> settle\n\n${body}\n`,
  );
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  return checkClaims(parsed.lesson, raft, raft);
}
const check = (claim: string, head?: string) => play(`~~~check\n${claim}\n~~~`, head);

it.each([
  ['S1 is leader and S2 is follower', true],
  ['S1 is leader and S2 is leader', false],
  ['not S2 is leader', true],
  ['not S1 is leader and S2 is leader', false],
  ['not (S1 is leader and S2 is leader)', true],
  ['S1 is leader or S2 is leader and S3 is leader', true],
  ['(S1 is leader or S2 is leader) and S3 is leader', false],
  ['at least 2 of (S1 is leader) (S2 is leader) (not S3 is leader)', true],
  ['at most 1 of (S1 is leader) (S2 is follower)', false],
  ['exactly 1 of (S1 is leader), (S2 is leader) and S3 is up', true],
  ['after crash S1 then elect S2: S2 is leader and S1 is down', true],
  ['(after crash S1: S1 is down) and S1 is up', true],
  ['S1 timed out and not S2 timed out', true],
  ['after crash S2 then restart S2: S2 crashed and crashes were 1', true],
  ['after crash S2 then crash S3: crashes were at most 1', false],
])('"%s" is %s', (claim, holds) => {
  expect(check(claim).claims).toMatchObject([{ holds }]);
});

it.each([
  ['S1 is leader and beside: S1 is follower', true],
  ['both: not S1 is leader', false],
  ['beside: S2 is follower and S1 is follower', true],
  ['after both: crash S2: both: S2 is down', true],
])('with two runs, "%s" is %s', (claim, holds) => {
  expect(check(claim, 'beside: { protocol: raft }\n').claims).toMatchObject([{ holds }]);
});

it.each([
  ['S1 is leader and S2 is ladder', 24],
  ['not (S9 is up)', 6],
  ['after crash S1 then crash S9: S1 is up', 27],
])('locates the error in "%s"', (claim, column) => {
  expect(check(claim)).toMatchObject({ claims: [], problems: [{ column }] });
});

it('does not count a failed action as a false claim', () => {
  expect(check('not (after restart S2: S2 is up)').problems[0]!.message).toContain('"restart S2" failed');
});

const question = (options: string, rest: string) =>
  play(`~~~predict\nWhat happens?\n${options}\n~~~\n${rest}`);

it('branches from the moment of the question', () => {
  const options = '- [x] A := after crash S2: S1 is up\n- [ ] B := after crash S2: S1 is down';
  expect(question(options, '=> crash S1')).toMatchObject({ problems: [], decided: [] });
});

it('checks a question at reveal', () => {
  const { problems, stops } = question(
    '- [x] A := S1 is down\n- [ ] B := S1 is up',
    '=> crash S1\n=> reveal\n\nLater.\n=> restart S1',
  );
  expect(problems).toEqual([]);
  expect(stops.map(({ answers }) => answers.length)).toEqual([0, 1, 0]);
});

it('answers a reasoned question at the next stop', () => {
  const { stops } = question(
    '- [x] A\n- [ ] B\nWhy: So.\nSource: A paper',
    '=> crash S1\n\nLater.\n=> restart S1',
  );
  expect(stops.map(({ answers }) => answers.length)).toEqual([0, 1, 0]);
});

it('checks that the actions of "possible" make the option true', () => {
  const options = (actions: string) =>
    `- [x] A := S2 is leader\n- [ ] B := S3 is leader\n  possible if S3 is first := ${actions}`;
  expect(question(options('timeout S3 then settle'), '=> elect S2').problems).toEqual([]);
  expect(question(options('timeout S3'), '=> elect S2').problems).toMatchObject([
    { message: 'these actions do not make "S3 is leader" true' },
  ]);
});
