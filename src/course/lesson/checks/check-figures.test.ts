import { expect, it } from 'vitest';
import { figureLesson } from '../../../../tools/testing/figure-lesson.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { checkLesson } from '../read.ts';

const WRITE = ['write X=1 to S1', 'drop AppendEntries S1->S3', 'settle'];
const problemsOf = (...lines: string[]) => checkLesson(figureLesson(WRITE, lines), raft, undefined).problems;

const ASK = 'ask C1 to write Y=2 at S1';
const SILENCES = [
  'view of C1',
  `run ${ASK} then drop all "Request lost"`,
  `run pause S1 then ${ASK} "Leader slow"`,
  `run cut S1 -> C1 then ${ASK} "Reply lost"`,
  'then settle',
  'outcome machine of S1 has Y=2 "written"',
];

it.each([
  [['AppendEntries S1 -> S2 S3 "X=1"', 'messages to S1', 'S3 "behind"', 'entry 1 of S1 S2']],
  [['appendentries S1→S2 “entry #1” # a comment', 'Entry 1 of S1, S2', 'Caption: Two of three.']],
  [['quorum S1 S2 store X=1', 'quorum S1 S3 sent RequestVoteReply to S1']],
  [['any 3 of 4', 'faulty 1']],
  [['timer election of S2 S3']],
  [['slider 10 20', 'run wait {}ms']],
  [SILENCES],
  [['suppose A B V "stored e"', 'Suppose V, C, L “voted”', 'neither D', 'byzantine V', 'article "Two."']],
  [['| | a #1 | b → c |', '|---|:-:|---|', '| S1 | **[2] e** |', 'caption "A table."']],
])('accepts %j', (lines) => expect(problemsOf(...lines)).toEqual([]));

it.each([
  [['S4 "absent"'], 'S4'],
  [['suppose A B voters'], '"voters" is too long'],
  [['suppose A B', 'byzantine X'], 'X is not in the picture'],
  [['suppose A B', 'neither A'], 'A is in a quorum'],
  [['neither A'], 'needs a supposed quorum'],
  [['suppose A B', 'S1'], 'a picture of their own'],
  [['suppose A', 'suppose B', 'suppose C'], 'at most two quorums'],
  [['| a | b |'], 'needs a heading and a row'],
  [['| a |', '| b | c |'], 'this row has 2 cells'],
  [['| a |', '| b |', 'S1'], 'a picture of its own'],
  [Array.from({ length: 8 }, () => '| a |'), 'at most 7 rows'],
  [['ApendEntries S1 -> S2'], 'no message "ApendEntries"'],
  [['AppendEntries S1 -> S2 C1'], 'no such message to C1'],
  [['entry 1 of S3'], 'S3 has no entry 1'],
  [['deleted entries of S2'], 'S2 has deleted no entry'],
  [['quorum S1 S3 store X=1'], 'S3 does not store X=1'],
  [['quorum S1 S3 sent RequestVoteReply to S2'], 'S1 has not sent'],
  [['timer lease of S1'], 'no timer of S1'],
  [['S1 "open'], 'no closing quotation mark'],
  [[`S1 "${'long '.repeat(8)}"`], 'the limit is 32'],
  [['beside: S1'], 'no second run'],
  [['any 6 of 5'], '1 to 5 members'],
  [['any 6 of 50'], '2 to 9 nodes'],
  [['any 2 of 3', 'any 2 of 4'], 'the same nodes'],
  [['outcome S1 is leader'], 'needs a run'],
  [['run deliver RequestVote S2->S1'], 'failed'],
  [['run crash S1', 'outcome S1 is up'], 'is not true'],
  [['run settle', 'slider 1 2'], 'no action uses the slider'],
  [[...SILENCES, 'run settle'], 'at most 3 runs'],
])('rejects %j at its last line, with a remedy', (lines, message) => {
  const figure = figureLesson(WRITE, lines).steps[0]!.blocks.find(({ kind }) => kind === 'figure')!;
  expect(problemsOf(...lines)).toMatchObject([
    {
      line: figure.line + lines.length,
      message: expect.stringContaining(message) as string,
      hint: expect.any(String) as string,
    },
  ]);
});

it('says how a node can tell two runs apart', () => {
  expect(problemsOf('view of C1', `run ${ASK} then drop all`, `run ${ASK} then settle`)).toMatchObject([
    {
      message: 'C1 can tell run 1 from run 2',
      hint: 'it sees nothing in one, and ClientReply from S1 in the other',
    },
  ]);
  expect(
    problemsOf('view of S2', 'run write A=1 to S1 then settle', 'run write A=2 to S1 then settle'),
  ).toMatchObject([{ hint: 'its AppendEntries from S1 has different contents' }]);
});

it('leaves the script and the ids of stops alone, so that links keep working', () => {
  const [plain, illustrated] = [[], SILENCES].map((lines) => figureLesson(WRITE, lines));
  expect([illustrated!.script, illustrated!.steps[0]!.stops]).toEqual([
    plain!.script,
    plain!.steps[0]!.stops,
  ]);
});

it.each(['fixture', 'figures'])('still displays a block called %s as code', (name) => {
  const { blocks } = figureLesson(WRITE, [], `~~~${name}\nsome text\n~~~`).steps[0]!;
  expect(blocks.at(-1)).toMatchObject({ kind: 'prose', prose: [{ kind: 'code' }] });
});
