import { expect, it } from 'vitest';
import { sampleLesson } from '../../../../tools/testing/sample-lesson.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { checkClaims } from './check-claims.ts';
import { pacingProblems } from './pacing.ts';

function problemsIn(text: string) {
  const lesson = sampleLesson(`---\nprotocol: raft\ncluster:\n  nodes: [S1, S2, S3, S4, S5]\n---\n${text}`);
  const playback = checkClaims(lesson, raft);
  expect(playback.problems).toEqual([]);
  return pacingProblems(lesson, raft, playback)
    .map(({ message }) => message)
    .join();
}

const asking = ({
  title = 'A timeout',
  before = '',
  feedback = '; because It has no votes.',
  attributes = '',
}) =>
  `## ${title}\n\nLook at S1.\n${before}\n\n~~~predict ${attributes}\nWhat is S1 then?\n- [x] A hopeful candidate := S1 is candidate\n- [ ] A leader := S1 is leader ${feedback}\nWhy: It needs votes.\n~~~\n\nIt times out.\n=> timeout S1\n`;

it('allows many events under one sentence only in a montage', () => {
  const busy = '## A\n\nMuch happens.\n=> elect S1\n=> settle\n=> elect S2\n=> settle\n';
  expect(problemsIn(busy)).toMatch(/^\d+ events happen under one sentence$/);
  expect(problemsIn(`${busy}=> montage\n`)).toBe('');
});

it.each([
  [{}, /^$/],
  [{ feedback: '' }, /needs feedback/],
  [{ title: 'The hopeful candidate' }, /gives the answer away/],
  [{ before: 'It will be a hopeful candidate.' }, /gives the answer away/],
  [{ before: '=> timeout S1' }, /already holds/],
  [{ before: '=> timeout S1', attributes: 'look=yes' }, /^$/],
])('judges a question with %j', (change, expected) => {
  expect(problemsIn(asking(change))).toMatch(expected);
});
