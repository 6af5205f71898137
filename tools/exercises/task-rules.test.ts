/** A finished program that breaks one rule of a task fails with any seed, and is told the rule. A sample of mutants.test.ts. */
import { expect, it } from 'vitest';
import type { BuildExercise } from '../../src/features/build/logic/exercise.ts';
import { paxos } from '../../src/features/build/logic/paxos/paxos.ts';
import { raft } from '../../src/features/build/logic/raft/raft.ts';
import { type Replacement, sourceWith } from './mistake.ts';
import { mutantsOf } from './mutants.ts';
import { seedlessReport, withSmallSizes } from './seedless.ts';

function failureOf(exercise: BuildExercise, source: string, only: string) {
  const stage = exercise.stages.findIndex(({ tests }) => tests.some(({ id }) => id === only)) + 1;
  return seedlessReport(withSmallSizes({ name: '', exercise, source, stage }), { only }).failure;
}

const finished = (exercise: BuildExercise, ...replacements: readonly Replacement[]): string =>
  sourceWith(exercise, { id: '', stage: exercise.stages.length, replacements });

const raftMutants = mutantsOf(finished(raft));

it.each([
  [
    'onRequestVoteReply: updateTerm(node, reply.term); → nothing',
    'late-votes',
    'A later term in any message',
  ],
  [
    "onRequestVote: node.setTimer('election'); → nothing",
    'rivals',
    'restarts its election timer when it votes',
  ],
  [
    'onRequestVote: request.term === s.currentTerm && isFree → isFree',
    'rivals',
    'refuses a request from an earlier term',
  ],
  [
    'onAppendEntriesReply: Math.max(s.matchIndex[from], reply.matchIndex) → reply.matchIndex',
    'unreliable',
    'A late or repeated message changes nothing',
  ],
])('fails the Raft with %s', (name, test, rule) => {
  const { source } = raftMutants.find((one) => one.name === name)!;
  expect(failureOf(raft, source, test)?.says).toContain(rule);
});

it.each<[string, string, string, readonly Replacement[]]>([
  ['skips a term', 'rivals', 'in the next term', [['s.currentTerm += 1;', 's.currentTerm += 2;']]],
  [
    'restarts its timer only if its log matches',
    'fills-gap',
    'even if its log does not match',
    [
      ["becomeFollower(node);\n  node.setTimer('election');", 'becomeFollower(node);'],
      ['let index = request', "node.setTimer('election');\n  let index = request"],
    ],
  ],
])('fails a Raft that %s', (_, test, rule, replacements) => {
  expect(failureOf(raft, finished(raft, ...replacements), test)?.says).toContain(rule);
});

it.each([
  ['for (const entry of s.log) entry.term = s.currentTerm;', 'not get back entry 1'],
  ['if (s.log.length > 0) s.votedFor = null;', 'lose the vote'],
  ['s.commitIndex = s.log.length;', 'nobody has committed'],
  ['if (s.log.length > 0) s.currentTerm = 0;', 'go back to term'],
])('fails a Raft whose onStart runs %s', (code, says) => {
  const source = finished(raft, [
    'function onStart(node) {',
    `function onStart(node) { const s = node.state; ${code}`,
  ]);
  expect(failureOf(raft, source, 'keeps-entries')?.wrong?.says).toContain(says);
});

/** It answers with the result once it knows that, which keeps most runs from reaching any harm. */
const paxosWithStart = (code: string): string =>
  finished(
    paxos,
    [
      'if (prepare.ballot <',
      "if (s.learned !== null) return node.send(from, { type: 'Decided', value: s.learned });\n  if (prepare.ballot <",
    ],
    ['decided.value;', "decided.value;\n  node.persist('learned');"],
    ['function save(node) {', `export function onStart({ state: s }) { ${code} }\nfunction save(node) {`],
  );

it.each([
  ['s.acceptedBallot = s.promised;', 'keeps-proposal', 'restart-keeps-proposal'],
  ['s.promised = s.acceptedBallot;', 'keeps-promise', 'restart-keeps-promise'],
])('fails a Paxos whose onStart runs %s', (code, test, lemma) => {
  const source = paxosWithStart(`if (s.acceptedValue !== null) ${code}`);
  expect(failureOf(paxos, source, test)?.wrong?.lemma).toBe(lemma);
  // Under another name, the promise is beyond the lemmas, and a schedule has to reach the harm.
  expect(failureOf(paxos, source.replaceAll('promised', 'highest'), test)).toBeDefined();
});

it('passes a Paxos whose onStart does no harm', () => {
  const source = paxosWithStart('s.ballot = Math.max(s.ballot, s.promised);');
  expect(
    seedlessReport(withSmallSizes({ name: '', exercise: paxos, source, stage: 3 })).failure,
  ).toBeUndefined();
});
