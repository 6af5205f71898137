/** The verdict on a student's file, without the process that contains it. */
import { expect, it } from 'vitest';
import { paxos } from '../logic/paxos/paxos.ts';
import { raft } from '../logic/raft/raft.ts';
import type { Job, TestResult } from './result.ts';
import { runStages } from './run-stages.ts';
import { verdictOf } from './verdict.ts';

async function verdictOn(source: string, job: Partial<Job> = {}, { id, stages } = raft) {
  const tests: TestResult[] = [];
  const whole = { source, exercise: id, stages: 2, seed: 1, seconds: 600, ...job };
  const interruption = await runStages(whole, (result) => 'test' in result && tests.push(result.test));
  return verdictOf(stages.slice(0, whole.stages), { tests, interruption });
}

it.each([raft, paxos])('gives the starter of $name no points', { tags: 'slow' }, async (exercise) => {
  expect(await verdictOn(exercise.starter, {}, exercise)).toMatchObject({
    status: 'failed',
    passed: 0,
    points: 0,
    test: exercise.stages[0]!.tests[0]!.title,
  });
});

it('goes on after a failure, with an interpreter that the failure has not spoiled', async () => {
  // Its first handler changes a shared variable, after which that interpreter runs no more code.
  const source = `let calls = 0;\n${raft.stages[0]!.reference.replace("s.role = 'candidate';", '$& calls++;')}`;
  const { tests } = await verdictOn(source, { stages: 1 });
  expect(tests.map(({ message }) => message)).toEqual(
    tests.map(() => expect.stringMatching(/stopped at line 1: All servers would share/) as string),
  );
  expect(tests.filter(({ run }) => run)).toEqual([tests[0]]);
});

it('names the callers of a helper that throws', async () => {
  const source = `const termAt = (log) => log[9].term;\n${raft.stages[0]!.reference.replace("s.role = 'candidate';", '$& termAt([]);')}`;
  const line = source.split('\n').findIndex((text) => text.includes('termAt([])')) + 1;
  expect((await verdictOn(source, { stages: 1 })).message).toContain(
    `in termAt, called from onElectionTimeout (line ${line}).`,
  );
});

it('prints the first wrong step before its harm', async () => {
  const source = raft.stages[0]!.reference.replace('s.votes.size > node.clusterSize / 2', 's.votes.size > 1');
  const { run, tests } = await verdictOn(source, { stages: 1 });
  expect(run!.join('\n')).toMatch(
    /^first wrong step, .* in onRequestVoteReply: [^]*evidence[^]*lemma “A leader has a majority”.*\nharm, .* both became leader[^]*\^ the first wrong step/,
  );
  expect(tests[0]).toMatchObject({ wrongStep: { lemma: 'leader-has-quorum' }, harm: tests[0]!.message });
});

it('names the line of a syntax error', async () => {
  expect(await verdictOn('\nconst = 1;')).toMatchObject({ status: 'invalid', passed: 0, line: 2 });
});

it('does not pass a correct file whose tests were cut short', async () => {
  expect(await verdictOn(raft.stages[1]!.reference, { seconds: 0 })).toMatchObject({
    status: 'stopped',
    passed: 0,
  });
});
