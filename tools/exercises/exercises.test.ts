/** What a student sees first: the starter, the step to the next stage, a failure, and the next attempt. */
import { describe, expect, it } from 'vitest';
import { latest } from '../../src/simulator/drivers/run.ts';
import type { BuildExercise } from '../../src/features/build/logic/exercise.ts';
import { exerciseCalled } from '../../src/features/build/logic/index.ts';
import { paxos } from '../../src/features/build/logic/paxos/paxos.ts';
import { ballotName } from '../../src/features/build/logic/paxos/state.ts';
import { raft } from '../../src/features/build/logic/raft/raft.ts';
import { sourceAt, withStubs } from '../../src/features/build/logic/staged-source.ts';
import { type TestCluster, Unreachable } from '../../src/features/build/logic/testing/cluster.ts';
import { type Failure, runOf } from '../../src/features/build/logic/testing/failure.ts';
import {
  EARLIER,
  type TestReport,
  type TestOptions,
  testStage,
} from '../../src/features/build/logic/testing/run-tests.ts';
import { nativeProgram, wrongPrograms } from './sample-programs.ts';
import { withSmallSizes } from './seedless.ts';
import { withOwnLengths, withPassiveServer, withTicks } from './variations.ts';

const test = (exercise: BuildExercise, source: string, stage: number, options?: TestOptions): TestReport =>
  testStage(withSmallSizes({ name: '', exercise, source }).exercise, nativeProgram(source), stage, {
    skipsEarlier: true,
    effort: 0,
    ...options,
  });

const wrong = (name: string) => wrongPrograms.find((one) => one.name === name)!;

function failureOf(name: string): Failure {
  const { exercise, source, stage } = wrong(name);
  return test(exercise, source, stage).failure!;
}

describe('the given files', () => {
  it('cuts one stage out of a marked solution', () => {
    const marked = ['a', 'b // @2', 'c // @1-1', '// @2 {', 'd', 'e // @3', '// }', 'f'].join('\n');
    expect([1, 2, 3].map((stage) => sourceAt(marked, stage).replaceAll('\n', ''))).toEqual([
      'acf',
      'abdf',
      'abdef',
    ]);
  });

  it('adds only the stubs that a file lacks', () => {
    const stages = [{ stubs: { save: 'function save() {}', load: 'function load() {}' } }];
    const once = withStubs('const save = () => 1;\n', stages);
    expect(once).toBe('const save = () => 1;\n\nfunction load() {}\n');
    expect(withStubs(once, stages)).toBe(once);
  });

  it('finds each exercise by its id', async () => {
    expect(await Promise.all(['raft', 'paxos', 'constructor'].map(exerciseCalled))).toEqual([
      raft,
      paxos,
      undefined,
    ]);
  });

  it('says what the starter, and the solution of the stage before, still need', () => {
    const sentences = [raft, paxos].flatMap((exercise) =>
      exercise.stages.map((stage, i) => {
        const source = withStubs(exercise.stages[i - 1]?.reference ?? exercise.starter, [stage]);
        return test(exercise, source, i + 1).failure?.says;
      }),
    );
    expect(sentences).not.toContain(undefined);
    expect(sentences).toMatchInlineSnapshot(`
      [
        "No server became leader within 6 s of the start. No server even left term 0.",
        "No leader stays in office after the start. S3 started an election while S1 led term 1, although no message was lost.",
        "The leader, S1, was given A1, but 3 s later, its own log holds nothing.",
        "After 3 s, S3 still has nothing at index 1, where its leader, S2, has A1 of term 1.",
        "S1 has still not applied A1, 3 s after the leader, S1, was given it. It is at index 1, and S1’s commitIndex is 0.",
        "S1 committed A1 at index 1. Later S1, which had restarted, became leader of term 2 without it.",
        "A client sent A1 to the leader, S1, but got no reply within 3 s.",
        "Nothing is chosen 3 s after S3 was given cat. No server has accepted a value.",
        "Ballot 1 has two values: S1 accepted cat in it, and then S2 accepted dog.",
        "Nothing is chosen 18 s after the partition healed. No server has accepted a value. S3 will not try again, because it has no timer running.",
      ]
    `);
  });
});

describe('a failure', () => {
  it.each([
    ['raft/vote-counted-twice', 'S1 and S3 both became leader of term 1.', 10],
    ['raft/figure-8', 'S1 committed A1 at index 1. Later S3 became leader of term 4 without it.', 23],
    [
      'paxos/accepts-any-ballot',
      'Two values are chosen: S1 and S2 accepted cat in ballot 11, and S2 and S3 accepted dog in ballot 13.',
      14,
    ],
  ])('of %s is one sentence and a short run that ends in the violation', (name, says, steps) => {
    const { exercise, source, stage } = wrong(name);
    const failure = failureOf(name);
    expect([failure.says, failure.steps.length]).toEqual([says, steps]);
    const { broken } = latest(runOf(exercise.protocol(nativeProgram(source), stage), failure));
    expect(broken.map((one) => one.says)).toContain(says);
    // The page links to the key events of the subjects.
    expect(new Set(broken.find((one) => one.says === says)!.subjects)).toEqual(
      new Set(says.match(/\b([AS]\d|cat|dog)\b/g)),
    );
  });

  it('of a wait leaves out the heartbeats that changed nothing', () => {
    const { exercise, source, stage } = wrong('raft/leader-not-counted');
    const failure = failureOf('raft/leader-not-counted');
    expect(failure.says).toContain('has still not applied A1');
    expect(failure.steps.length).toBeLessThan(40);
    const { moments } = runOf(exercise.protocol(nativeProgram(source), stage), failure).branch;
    expect(moments[failure.focus]!.message).toMatchObject({ to: 'S1', body: { type: 'AppendEntriesReply' } });
  });

  it('of a wait opens on the first message that reaches the server that is behind', () => {
    const { steps, focus } = test(raft, raft.stages[2]!.reference, 4).failure!;
    expect(steps[focus - 1]).toMatchObject({
      action: { kind: 'deliver' },
      message: { from: 'S2', to: 'S3', body: { type: 'AppendEntries' } },
    });
    expect(steps.map(({ action }) => action.kind)).not.toContain('drop');
  });

  it.each([
    ['raft/granted-vote-not-saved', 'onRequestVote', 'LEADER'],
    ['raft/saved-if-length-changed', 'onAppendEntries', 'COMPLETE'],
    ['paxos/promise-not-saved', 'onPrepare', 'AGREE'],
  ])('of %s opens in %s, before the harm', (name, handler, property) => {
    const failure = failureOf(name);
    expect(failure).toMatchObject({ property, wrong: { handler, at: failure.focus } });
    expect(failure.focus).toBeLessThan(failure.steps.length);
  });

  it.each(['raft/no-backoff', 'raft/one-heartbeat'])('of %s is the same with another seed', (name) => {
    const { exercise, source, stage } = wrong(name);
    expect(test(exercise, source, stage, { seed: 77 }).failure).toEqual(failureOf(name));
  });

  it.each([
    'raft/figure-8',
    'raft/no-backoff',
    'raft/votes-not-reset',
    'paxos/never-adopts',
    'paxos/retries-once',
  ])('of %s is tried first, and is gone once the code is right', (name) => {
    const { exercise, source, stage } = wrong(name);
    const previous = structuredClone(test(exercise, source, stage).failure!);
    const again = test(exercise, source, stage, { previous });
    expect(again).toMatchObject({
      isRepeat: true,
      failure: { says: previous.says },
      tried: { timed: 0, search: 0 },
    });
    expect(again.rows.find(({ status }) => status === 'failed')?.id).toBe(previous.test);
    const fixed = test(exercise, exercise.stages[stage - 1]!.reference, stage, { previous, effort: 0 });
    expect(fixed.failure).toBeUndefined();
  });
});

describe('a skipped test', () => {
  const LATE_VOTES = 'Survives votes that arrive late or twice';
  const statusOf = ({ rows }: TestReport, id: string) => rows.find((row) => row.id === id)?.status;

  it('is listed in the report', () => {
    const report = test(raft, withPassiveServer(raft.stages[0]!.reference), 1);
    expect([report.failure, report.skipped]).toEqual([
      undefined,
      [LATE_VOTES, 'Lets only one of two candidates win a term'],
    ]);
    expect(statusOf(report, 'late-votes')).toBe('skipped');
  });

  it('of an earlier stage keeps that row from passing', () => {
    const report = test(raft, withPassiveServer(raft.stages[1]!.reference), 2, { skipsEarlier: false });
    expect(statusOf(report, EARLIER)).toBe('skipped');
    expect(report.skipped).toContain(`Stage 1: ${LATE_VOTES}`);
    expect(statusOf(report, 'loser-follows')).toBe('skipped');
  });

  it('is one that was played on only one size of cluster', () => {
    const stage = raft.stages[0]!;
    function play({ ids }: TestCluster): void {
      if (ids.length === 5) throw new Unreachable();
    }
    const tests = [{ id: 'small', kind: 'schedule', title: 'Only on three', play } as const];
    expect(test({ ...raft, stages: [{ ...stage, tests }] }, stage.reference, 1).skipped).toEqual([
      'Only on three',
    ]);
  });
});

describe('what the tests assume', () => {
  it.each([
    ['counts ticks', withTicks],
    ['gives setTimer its lengths', withOwnLengths],
  ])('lets them play every test with a Raft that %s', (_, vary) => {
    for (const stage of [1, 2, 5]) {
      const report = test(raft, vary(raft.stages[stage - 1]!.reference), stage, { effort: 0 });
      expect([report.failure?.says, report.skipped]).toEqual([undefined, []]);
    }
    const { source, stage } = wrong('raft/figure-8');
    expect(test(raft, vary(source), stage, { effort: 0 }).failure?.test).toBe('figure-8');
  });

  it('lets a server clear its vote if it refuses candidates for the rest of the term', () => {
    const source = raft.stages[0]!.reference.replace("s.role = 'leader';", '$& s.votedFor = null;');
    expect(test(raft, source, 1).failure?.wrong?.lemma).toBe('vote-is-kept');
    expect(test(raft, source.replace('&& isFree', "$& && s.role !== 'leader'"), 1).failure).toBeUndefined();
  });

  it('asks for the election timer by its name', () => {
    const source = raft.stages[0]!.reference.replaceAll('election', 'vote').replace('onElection', 'onVote');
    expect(() => test(raft, source, 1)).toThrow('with the timer "election"');
  });

  it('names a ballot of any encoding', () => {
    const ballots = [12, '1-S2', [1, 'S2'], { round: 1, id: 'S2' }, { id: 'S2', round: 1 }];
    expect(ballots.map(ballotName)).toEqual(['12', '1-S2', '1.S2', '1.S2', '1.S2']);
  });
});
