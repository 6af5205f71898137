import { describe, expect, test } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { faultRatesOf, randomWalk } from '../../../simulator/drivers/random-walk.ts';
import { act, after, latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import type { Action, Link } from '../../../engine/action.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords } from '../../../engine/words.ts';
import { nodeOf } from '../../../engine/world.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { askAbout, NO_REPAIRS, type Repairs } from '../../../protocols/kit/states/ask.ts';
import { crashedNodes, hasCuts } from '../../../protocols/kit/states/faults.ts';
import { type StateQuestion, stateModelOf } from '../../../protocols/kit/states/model.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { completeViewModel } from '../../../views/shared/drawing/complete-view-model.ts';
import { electableDisplay } from '../../../views/panels/electable/display.ts';
import { openSetup } from '../../../playback/lab/open-setup.ts';

const paxos = (await protocolCalled('paxos'))!;
const raft = (await protocolCalled('raft'))!;
const vr = (await protocolCalled('vr'))!;

const RESTART: Repairs = { restart: true, heal: false };
const HEAL: Repairs = { restart: false, heal: true };
const FIGURE_7 =
  '1 1 1 4 4 5 5 6 6 6/1 1 1 4 4 5 5 6 6/1 1 1 4/1 1 1 4 4 5 5 6 6 6 6/1 1 1 4 4 5 5 6 6 6 7 7/1 1 1 4 4 4 4/1 1 1 2 2 2 3 3 3 3 3';

const ask = (protocol: Protocol, { world, history }: Moment, repairs: Repairs): readonly StateQuestion[] =>
  askAbout(stateModelOf(protocol)!, { protocol, world, history }, repairs) as readonly StateQuestion[];

/** A fault is a node that crashes, or a link such as `S1>S2` that is cut. */
function momentOf(protocol: Protocol, state: string, faults: string): Moment {
  const { run } = openSetup(protocol, protocol.scenarios[0]!, 1, { 'lab.state': state });
  for (const fault of faults.split(' ')) {
    const [node, to] = fault.split('>') as [string, string?];
    act(run, to ? { kind: 'cut', links: [[node, to]] } : { kind: 'crash', node });
  }
  return latest(run);
}

test.each<readonly [Protocol, string, string, Repairs, number, string]>([
  [raft, FIGURE_7, 'S1', NO_REPAIRS, 0, 'S1 no, S2 yes, S3 no, S4 yes, S5 yes, S6 no, S7 no'],
  [raft, FIGURE_7, 'S1', RESTART, 0, 'S1 yes, S2 yes, S3 no, S4 yes, S5 yes, S6 no, S7 no'],
  [raft, '1/1/1', 'S1 S2', NO_REPAIRS, 0, 'S1 no, S2 no, S3 no'],
  [raft, '1/1/1', 'S2>S1 S1>S3', NO_REPAIRS, 0, 'S1 no, S2 yes, S3 yes'],
  [raft, '1/1/1', 'S2>S1 S1>S3', HEAL, 0, 'S1 yes, S2 yes, S3 yes'],
  [
    raft,
    '1 2/1 2/1 2/1/1 3',
    'S5',
    NO_REPAIRS,
    1,
    'Entry 1 (term 1) committed, Entry 2 (term 2) can be lost later, Entry 2 (term 3) can be lost',
  ],
  [
    raft,
    '1 2/1 2/1 2/1/1 3',
    'S5',
    RESTART,
    1,
    'Entry 1 (term 1) committed, Entry 2 (term 2) can be lost, Entry 2 (term 3) can be lost',
  ],
  [vr, '0 0;0/0;0/0;0', 'S3', NO_REPAIRS, 0, 'S1 yes, S2 no, S3 no'],
  // S3 recovers the primary's log.
  [vr, '0 0;0/0;0/0;0', 'S3', RESTART, 0, 'S1 yes, S2 no, S3 yes'],
  // Without a primary, S1 cannot recover.
  [vr, '0 0;0/0;0/0;0', 'S1', RESTART, 0, 'S1 no, S2 yes, S3 yes'],
  [vr, '0 0;0/0;0/0;0', 'S1>S2 S1>S3 S2>S1 S3>S1', NO_REPAIRS, 0, 'S1 no, S2 yes, S3 yes'],
  [
    vr,
    '0 0;0/0;0/0;0',
    'S2>S3 S3>S2 S1>S3',
    NO_REPAIRS,
    1,
    'Entry 1 (view 0) committed, Entry 2 (view 0) can be lost later',
  ],
  [paxos, '1;1;cat/2/2;2;dog', 'A3', NO_REPAIRS, 0, 'cat yes, dog no, A new value no'],
  [paxos, '1;1;cat/2/2;2;dog', 'A3', NO_REPAIRS, 1, 'cat can be lost later, dog can be lost'],
  [paxos, '1;1;cat/2/2;2;dog', 'A3', RESTART, 0, 'cat yes, dog yes, A new value no'],
  [paxos, '1;1;cat/2/2;2;dog', 'P1 P2', NO_REPAIRS, 0, 'cat no, dog no, A new value no'],
  [paxos, '1;1;cat/2/2;2;dog', 'P2 A1>P1', NO_REPAIRS, 0, 'cat no, dog yes, A new value no'],
])('answers for the faults on screen (%#)', (protocol, state, faults, repairs, question, expected) => {
  const { answers } = ask(protocol, momentOf(protocol, state, faults), repairs)[question]!;
  expect(answers.map(({ subject, verdict }) => `${subject} ${verdict}`).join(', ')).toBe(expected);
});

test('names the faults that stand in the way', () => {
  const { answers } = ask(raft, momentOf(raft, '1/1 1/1/1/1', 'S3 S4>S1'), NO_REPAIRS)[0]!;
  expect(answers[0]!.says).toBe(
    'It needs 3 votes and can get 2: its log is less up to date than that of S2; S3 is down; S4 is cut off from it.',
  );
  expect(answers[2]!.says).toBe('It is down.');
});

/** The ends of random runs, each also with a few more one-way cuts. */
function faultyMoments(protocol: Protocol): readonly Moment[] {
  return Array.from({ length: 60 }, (_, i) => i + 1).flatMap((seed) => {
    const size = 3 + (seed % 3);
    const nodes =
      protocol === raft
        ? { server: size }
        : stateModelOf(protocol)!.clusters(size, { proposer: 2, client: 2 })[0]!;
    const options = protocol === raft ? { preVote: seed % 4 === 0, sticky: seed % 5 === 0 } : {};
    const setup = setupOf(protocol, { nodes, seed, options });
    const { last } = randomWalk({ ...protocol, adminCommands: () => [] }, setup, seed, 150, {
      faultRates: faultRatesOf(seed),
    });
    const { ids } = setup.cluster;
    const links = ids.flatMap((from, a) =>
      ids.flatMap((to, b): Link[] =>
        a !== b && (a * a * 7 + b * seed + seed) % 4 === 0 ? [[from, to]] : [],
      ),
    );
    return [last, after(protocol, last, { kind: 'cut', links }, 'user', last.world.now)];
  });
}

test('the panel and the table “Who could win?” name the same winners and voters', async () => {
  const viewModel = await completeViewModel(raft.viewModel);
  const seen = new Set<string>();
  for (const moment of faultyMoments(raft))
    for (const repairs of [NO_REPAIRS, RESTART, HEAL]) {
      const actions: readonly Action[] = [
        ...(repairs.heal ? [{ kind: 'heal' } as const] : []),
        ...(repairs.restart ? crashedNodes(moment.world) : []).map((node): Action => ({
          kind: 'restart',
          node,
        })),
      ];
      const { world } = actions.reduce(
        (from, action) => after(raft, from, action, 'user', from.world.now),
        moment,
      );
      const { answers } = ask(raft, moment, repairs)[0]!;
      for (const [i, row] of electableDisplay(world, viewModel, 'term').rows.entries()) {
        const voters = row.answers.filter(({ why }) => why === '').map(({ voter }) => voter);
        const refusal = row.bar === '' ? `can get ${voters.length}:` : 'It is down.';
        expect(answers[i]!.verdict).toBe(row.wins ? 'yes' : 'no');
        expect(answers[i]!.says).toContain(row.wins ? `${listInWords(voters)} can vote for it.` : refusal);
        for (const { answer } of row.answers) seen.add(`${answer} ${row.wins}`);
      }
    }
  expect([...seen]).toEqual(
    expect.arrayContaining(['log', 'down', 'cut'].flatMap((answer) => [`${answer} true`, `${answer} false`])),
  );
});

describe.each([raft, vr, paxos] as readonly Protocol[])('in random states of $id', (protocol) => {
  test('every possibility has a safe run that leaves the faults in place', () => {
    let runs = 0;
    for (const moment of faultyMoments(protocol))
      for (const { verdict, witness, subject } of ask(protocol, moment, NO_REPAIRS).flatMap(
        ({ answers }) => answers,
      )) {
        expect(verdict, `seed ${moment.world.setup.seed}: ${subject}`).not.toBe('no run found');
        if (!witness) continue;
        const end = witness.actions.reduce(
          (from, { action, at }) => after(protocol, from, action, 'user', at),
          moment,
        );
        expect(end.broken).toEqual([]);
        expect(end.world.cuts).toEqual(moment.world.cuts);
        expect(crashedNodes(moment.world).filter((id) => nodeOf(end.world, id).up)).toEqual([]);
        if (hasCuts(moment.world) || crashedNodes(moment.world).length > 0) runs++;
      }
    expect(runs).toBeGreaterThan(30);
  });
});

test.each([
  [raft, ['elect S1', 'settle'], 'S1'],
  [vr, [], 'C1'],
] as const)('long logs get answers, unless they differ in too many entries (%#)', (protocol, start, node) => {
  const run = startRun(protocol, setupOf(protocol, { nodes: { server: 3, client: 1 }, held: true }));
  function write(first: number, last: number): void {
    for (let i = first; i <= last; i++) {
      act(run, { kind: 'command', node, command: `X=${i}` });
      playLines(run, ['settle']);
    }
  }
  playLines(run, start);
  write(1, 45);
  playLines(run, ['crash S3']);
  write(46, 47);
  const answers = ask(protocol, latest(run), RESTART).flatMap((question) => question.answers);
  expect(answers.map(({ verdict }) => verdict)).toEqual(expect.arrayContaining(['yes', 'committed']));
  expect(answers.map(({ verdict }) => verdict)).not.toContain('no run found');

  write(48, 86);
  expect(ask(protocol, latest(run), NO_REPAIRS)).toContain('differ in at most their last 40 entries');
});
