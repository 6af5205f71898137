import { expect, test } from 'vitest';
import type { Protocol } from '../../../engine/protocol.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { stateModelOf } from '../../../protocols/kit/states/model.ts';
import { paxosStates } from '../../../protocols/paxos/states/model.ts';
import { vrStates } from '../../../protocols/vr/states/model.ts';
import { cleanTypedCell, encodeGrid, gridProblem } from '../../../playback/lab/grid.ts';
import { reachState } from '../../../playback/lab/reach-state.ts';
import { MAX_PASTE, readPaste } from './read-paste.ts';

const paxos = (await protocolCalled('paxos'))!;
const raft = (await protocolCalled('raft'))!;
const vr = (await protocolCalled('vr'))!;

/** The likeliest reading in the form of a link, or else what the form reports. */
function read(text: string, protocol: Protocol = raft): string {
  const { readings, problem } = readPaste(text, protocol);
  return (
    problem ??
    gridProblem(protocol, stateModelOf(protocol)!, readings[0]!.grid) ??
    encodeGrid(readings[0]!.grid)
  );
}

const notesOf = (text: string, protocol: Protocol = raft): string =>
  readPaste(text, protocol).readings[0]!.notes.join(' ');
const lines = (text: string): string => text.replaceAll(' / ', '\n');

test.each([
  '3\n3 3 4\n3 3 5',
  '\ufeff3\r\n\r\n3\u00a03  4 \r\n3 3 5\r\n',
  '`3`, `3 3 4`, `3 3 5`',
  '3, 3 3 4, 3 3 5',
  '3 / 3 3 4 / 3 3 5',
  '[[3], [3,3,4], [3,3,5]]',
  'S1: 3 S2: 3 3 4 S3: 3 3 5',
  'S2: 3 3 4\nS1: 3\nS3: 3 3 5',
  'Question 2\n- Server 1: [3]\n- Server 2: [3, 3, 4]\n- Server 3: [3, 3, 5]',
  '3\n334\n335',
  'S1: t3\nS2: t3 t3 t4\nS3: [T3, T3, T5]',
  '(a) 3\n(b) 3 3 4\n(c) 3 3 5',
  '1. 3\n2. 3 3 4\n3. 3 3 5',
  '1: 3\n2: 3 3 4\n3: 3 3 5',
  '    1 2 3\nS1: 3\nS2: 3 3 4\nS3: 3 3 5',
  '   10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5',
  'index 1 2 3\nS1 3\nS2 3 3 4\nS3 3 3 5',
  '3\t\t\n3\t3\t4\n3\t3\t5',
  '| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 3 | | |\n| S2 | 3 | 3 | 4 |\n| S3 | 3 | 3 | 5 |',
  '```text\n3\n3 3 4\n3 3 5\n```',
])('reads the logs in %j', (text) => expect(read(text)).toBe('3/3_3_4/3_3_5'));

test.each([
  'S1: 1 2:X=1, term 4\nS2: -',
  'S1 (currentTerm = 4): log = [1, 2:X=1]\nS2: empty',
  'S1: 1 (2, X = 1), term 4\nS2: -',
  'Server,Term,Log\nS1,4,"1, 2:X=1"\nS2,,',
  'Log\tcurrentTerm\n1 2:X=1\t4\n-\t',
  'Server,Term,Log\nS1,4.0,1 2:X=1\nS2,,',
  'Server Term Log\nS1 4 1 2:X=1\nS2',
  'S1\t1 2:X=1\t4\nS2\t\t',
])('reads the term in %j', (text) => expect(read(text)).toBe('1_2:X=1;4/-'));

test.each([
  paxosStates.example,
  'A1: promised 1, cat @ 1\nA2: promised 2\nA3: promised 2, accepted "dog" in ballot 2',
  '1 1 cat\n2 - -\n2 2 dog',
  'A1: np=1, na=1, va=cat\nA2: np=2, na=none, va=⊥\nA3: va=dog, na=2, np=2',
  'A1: promised 1, accepted (1, "cat")\nA2: promised 2\nA3: promised 2, accepted (2, "dog")',
  'Acceptor;minProposal;acceptedProposal;acceptedValue\nA1;1;1;cat\nA2;2;;\nA3;2;2;dog',
])('reads the acceptors in %j', (text) => expect(read(text, paxos)).toBe('1;1;cat/2/2;2;dog'));

test('reads VR views', () => expect(read(vrStates.example, vr)).toBe('0_0;0/0_1;1/0;1'));

test.each([
  ['1\n1 x\n1', 'Line 2, column 3: “x” is not an entry'],
  ['1\t\t3\n1\n1', 'Log of S1: Entry 2 is missing'],
  ['3\n3 334\n335', 'Separate entries with spaces'],
  ['S1: (1,1) (2,1\nS2: -', 'Line 1, column 11: “(” is not closed'],
  ['S1: 1.1 1.3 2.4', '“1.3” has index 3, but 2 comes next'],
  ['S1: (1,1) 2', 'Write all entries in the same way'],
  ['S1: 1 1\nS1: 1 2', 'Line 2, column 5: “1 2” does not fit'],
  ['Server,Term,Log\nS1,3,1\nTotal,3,', '“Total” is neither a field'],
  ['Server,Term,Log\n,(-),\nS1,3,1', 'has no name'],
  ['S1: 1 1 2*', '“2*” is not an entry'],
  ['S1: 1² 2', '“1^2” is not an entry'],
  ['S1: 1\ncurentTerm: 3', '“curentTerm” is neither a field'],
  ['1 term four\n1\n1', '“term four” needs a whole number'],
  ['1\n'.repeat(10), '1 to 9 rows'],
])('reports the mistake in %j', (text, message) => {
  expect(read(text)).toContain(message);
});

test('leaves commands that look like terms alone', () =>
  expect(read('1:t1 (1, v2)\n1:x=v1')).toBe('1:t1_1:v2/1:x=v1'));

test('quotes a misspelled column name', () => {
  expect(read('A1: promsed 3, accepted 2 cat', paxos)).toMatch(/^Line 1, column 5: “promsed/);
});

test.each([
  ['leader: 1\n(a) 1', 'leader is S1 and (a) is S2.'],
  ['R1: 1\nR0: 1', 'R0 is S1 and R1 is S2.'],
  ['S1: 1\nS5: 1', undefined],
  ['S11: 1\nS15: 1', 'S11 is S1 and S15 is S2.'],
  ['Server 2: 1\nServer 1: 1', undefined],
  ['1 1\n1', undefined],
])('says how the nodes in %j are renamed', (text, renaming) => {
  expect(notesOf(text).split('your ')[1]).toBe(renaming);
});

test.each<[Protocol, string, string, string?]>([
  [paxos, 'A1: (7, u) / A2: ⊥ / A3: (9, w)', ';7;u/-/;9;w'],
  [paxos, 'A1: (20, x) / A2: ⊥ / A3: (22, y) / A4: (20, x) / A5: (18, x)', ';20;x/-/;22;y/;20;x/;18;x'],
  [paxos, 'A1: (1, 8) / A2: (2, 5) / A3: -', ';1;8/;2;5/-'],
  [paxos, 'A: (x, 1) / B: (y, 2) / C: -', ';1;x/;2;y/-', 'A is A1'],
  [paxos, 'A: 1:x / B: 2:y / C: -', ';1;x/;2;y/-'],
  [paxos, 'A1: n=1, v=8 / A2: n=2, v=5 / A3: none', ';1;8/;2;5/-'],
  [paxos, 'S1: (3.1, X) / S2: (3.1, X) / S3: (4.5, X)', ';3.1;X/;3.1;X/;4.5;X'],
  [paxos, 'A1 promised 5 and accepted (3, blue) / A2 promised 5 / A3 nothing', '5;3;blue/5/-'],
  [paxos, 'A1: maxBal=2, maxVBal=1, maxVal=x', '2;1;x'],
  [paxos, 'S1: p1 a1A p2 / S2: p1 p2 a2B / S3: p2 a2B', '2;1;A;;p1_a1:A_p2/2;2;B;;p1_p2_a2:B/2;2;B;;p2_a2:B'],
  [raft, 'S1: (1,1) (2,1) (3,2) / S2: (1,1) (2,1) / S3: (1,1)', '1_1_2/1_1/1'],
  [raft, 'S1: (1,1) (1,2) / S2: (1,1) (1,2) / S3: (1,1)', '1_1/1_1/1'],
  [raft, '10 11 12 / S1: 3 / S2: 3 3 4 / S3: 3 3 5', '3/3_3_4/3_3_5', 'your index 10 is now 1'],
  [raft, 'S1 (leader): 1 1 2 / S2: 1 1 / S3: 1', '1_1_2;;leader/1_1/1'],
  [raft, 'S1 (follower): 3 / S2: 3 3 4 / S3 (Leader): 3 3 5', '3;;follower/3_3_4/3_3_5;;leader'],
  [raft, 'S1: 1 1 2, term 3, votedFor S1', '1_1_2;3;;S1'],
  [raft, 'S1: currentTerm=3, votedFor=S1, log=[1,1,2]', '1_1_2;3;;S1'],
  [raft, 'S1: 1 1 2, commitIndex 2', '1_1_2;;;;2'],
  [raft, 'S1: 1 1 2 (crashed)', '1_1_2;;crashed'],
  [raft, 'leader 1 1 1 4 / (a) 1 1 1 / (b) 1 1', '1_1_1_4;;leader/1_1_1/1_1', 'leader is S1, (a) is S2'],
  [raft, 'S1: 1.1 1.2 2.3', '1_1_2'],
  [raft, 'S1: 1-1-2', '1_1_2'],
  [raft, 'S1: 1114455666', '1_1_1_4_4_5_5_6_6_6'],
])('reads a state that can arise (%#)', (protocol, text, state, note = '') => {
  expect(read(lines(text), protocol)).toBe(state);
  expect(notesOf(lines(text), protocol)).toContain(note);
  const { grid } = readPaste(lines(text), protocol).readings[0]!;
  expect(reachState(protocol, stateModelOf(protocol)!, protocol.scenarios[0]!, {}, grid).origin.kind).toBe(
    'reached',
  );
});

test.each<readonly [Protocol, string, readonly string[]]>([
  [raft, 'S1: (1,1) (2,1) (3,2)', ['(index, term) 1_1_2', '(term, command) 1:1_2:1_3:2']],
  [raft, 'S1: (1,1) (1,2)', ['(term, index) 1_1', '(term, command) 1:1_1:2']],
  [raft, 'S1: (1,2) (2,3) / S2: (1,2)', ['(index, term) 2_3/2', '(term, command) 1:2_2:3/1:2']],
  [raft, 'S1: (4,2) (5,3)', ['(index, term) 2_3', '(term, index) 4_5', '(term, command) 4:2_5:3']],
  [
    raft,
    'Each entry is (term, index). / S1: (4,2) (5,3)',
    ['(term, index) 4_5', '(index, term) 2_3', '(term, command) 4:2_5:3'],
  ],
  [
    raft,
    'S1: (1,1) / S2: (1,2)',
    ['a list of terms 1_1/1_2', '(index, term) 1/2', '(term, command) 1:1/1:2'],
  ],
  [raft, 'S1: 1:5 2:7', ['term:command 1:5_2:7', 'index:term 5_7']],
  [raft, 'S1: 1.1 1.2 2.3', ['term.index 1_1_2']],
  [raft, '11 / 12 / 1', ['one term per number 11/12/1', 'one entry per digit 1_1/1_2/1']],
  [paxos, 'A1: (1, 8) / A2: (2, 5)', ['(ballot, value) ;1;8/;2;5', '(value, ballot) ;8;1/;5;2']],
  [paxos, 'A1: (8, 1) / A2: (x, 2)', ['(value, ballot) ;1;8/;2;x', '(ballot, value) ;8;1/;2;x']],
])('offers the readings that fit (%#)', (protocol, text, expected) => {
  expect(
    readPaste(lines(text), protocol).readings.map(({ label, grid }) => `${label} ${encodeGrid(grid)}`),
  ).toEqual(expected);
});

test.each([
  ['A: 1 1 / B: 1 / C:', '1_1/1/-', ''],
  ['Given: / S1: 1 / S2: 1', '1/1', '“Given” is ignored'],
  ['s1 1 1 s2 1 s3 1', '1_1/1/1', ''],
  ['follower 1 1 1 / follower 2 1', '1_1;;follower/1;;follower', ''],
  ['S1: (1, t=3) (1, l=2) 2:1.5', '1:t=3_1:l=2_2:1.5', ''],
  ['S1, S2: 1 1 / S3: 1 / S1 and S3 are down', '1_1;;crashed/1_1/1;;crashed', ''],
  ['S1: 1 1 / S2: 1 / currentTerm = 3', '1_1/1', 'does not say which node'],
  ['S1: 1 1 /   currentTerm = 3 / S2: 1', '1_1;3/1', ''],
])('assigns each part of %j to the right node', (text, state, note) => {
  expect(read(lines(text))).toBe(state);
  expect(notesOf(lines(text))).toContain(note);
});

test('pairs typed into a cell are reported, not flattened', () => {
  const [log, , , vote] = stateModelOf(raft)!.columns;
  expect(log!.problem(cleanTypedCell('(1,1) (2,1)', log!), [], 1)).toContain('paste box');
  expect(cleanTypedCell('[1, 1, 2]', log!)).toBe('1 1 2');
  expect(cleanTypedCell('none', vote!)).toBe('nobody');
});

test.each([
  ['1'.repeat(MAX_PASTE + 1), 'at most 10,000 characters'],
  ['('.repeat(MAX_PASTE), 'nested at most'],
  ['1\n'.repeat(201), 'at most 200 lines'],
  ['1 '.repeat(MAX_PASTE / 2), 'at most 700 numbers'],
  ['1 '.repeat(21), 'at most 20 entries'],
])('refuses input past a limit (%#)', (text, message) => expect(read(text)).toContain(message));
