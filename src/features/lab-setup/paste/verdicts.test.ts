/** The verdict is about what was pasted: the whole history, in the cluster that the user has chosen. */
import { describe, expect, test } from 'vitest';
import type { Protocol } from '../../../engine/protocol.ts';
import { roll } from '../../../engine/random.ts';
import { encodeGrid } from '../../../playback/lab/grid.ts';
import { reachState, verdictOf } from '../../../playback/lab/reach-state.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { stateModelOf } from '../../../protocols/kit/states/model.ts';
import type { AcceptorState, PaxosBody } from '../../../protocols/paxos/state.ts';
import { faultRatesOf, randomWalk } from '../../../simulator/drivers/random-walk.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { nodeOf } from '../../../engine/world.ts';
import type { PasteReading } from './cells.ts';
import { readPaste } from './read-paste.ts';

const paxos = (await protocolCalled('paxos'))!;
const raft = (await protocolCalled('raft'))!;
const vr = (await protocolCalled('vr'))!;

const readingsOf = (protocol: Protocol, text: string, size: number): readonly PasteReading[] =>
  readPaste(text.replaceAll(' / ', '\n'), protocol, size).readings;

function verdictOn(protocol: Protocol, { grid }: PasteReading): string {
  const { origin } = reachState(protocol, stateModelOf(protocol)!, protocol.scenarios[0]!, {}, grid);
  return `${verdictOf(origin)} ${origin.says}`;
}

const judge = (protocol: Protocol, text: string, size = 3): string =>
  verdictOn(protocol, readingsOf(protocol, text, size)[0]!);

describe('a Paxos history', () => {
  test.each([
    [
      'p1 a1X / p1 p2 a2Y / p1 a1X p2 a2Y',
      'P2c',
      'step 3 of A2, which accepts Y in ballot 2',
      'A3 reports X',
    ],
    ['p1 p2 a1A / p1 p2 a1A a2B / p1 p2 a2B', 'P1a', 'step 3 of A1', 'already promised 2'],
    ['p2 p1 / p2 / p1', 'never decreases', 'step 2 of A1', 'already promised 2'],
    ['p1 a1X p2 a2X / p1 a1Y p2 a2X / p2 a2X', 'One value', 'step 2 of A2', 'A1 accepts X in ballot 1'],
    ['p1 a1X p2 a2X / p2 a2X / p2 a2X', 'Phase 1 quorum', 'step 2 of A1', 'only A1 promised'],
    ['p1 a1X / a1X p1 / -', 'Phase 1 quorum', 'step 1 of A2', 'before voting'],
    ['a1X a2Y / a1X a2Y / a2Y', 'P2c', 'step 1 of A3', 'A1 reports X'],
    ['p0 a0X p1 / p0 a0X p1 a1Y / -', 'P2c', 'step 4 of A2', 'reports X'],
    // The later fault is in the first row.
    ['p1 p3 p2 / p1 a1X / p1 a1Y', 'One value', 'step 2 of A3', 'A2 accepts X'],
  ])('%s is impossible', (text, ...parts) => {
    const verdict = judge(paxos, text);
    for (const part of ['This history is impossible.', ...parts]) expect(verdict).toContain(part);
  });

  test.each([
    'p1 a1X p2 / p1 p2 a2Y / p2 a2Y',
    'p1 a1X p3 a3X / p1 a1X p3 / p2',
    'p1 p1 a1X a1X p1 / p1 / a1X',
    'a1X / a2Y / a2Y a3Y',
    'A1: p1 a1X / A2: promised 2 / A3: promised 2, accepted (2, Y)',
  ])('%s can arise', (text) => expect(judge(paxos, text)).toContain('This history can arise.'));

  test('is judged in the whole cluster', () => {
    expect(judge(paxos, 'p1 a1X / p1 a1X', 3)).toContain('can arise');
    expect(judge(paxos, 'p1 a1X / p1 a1X', 5)).toMatch(/needed 3 promises.*cluster of 5 acceptors/);
  });

  test('may list refused requests, whose proposer is judged too', () => {
    const verdicts = (text: string): readonly string[] =>
      readingsOf(paxos, text, 3).map((reading) => verdictOn(paxos, reading));
    expect(verdicts('p1 a1X / p1 p2 a1X a2Y / p2 a2Y')).toEqual([
      expect.stringContaining('P1a'),
      expect.stringContaining('This history can arise.'),
    ]);
    expect(verdicts('p1 a1X / p1 p2 a1Z a2Y / p2 a2Y')[1]).toContain('refuses Z in ballot 1');
  });

  /** The requests that reach each acceptor in a random run. Those that it refuses are left out, unless `all`. */
  function historiesOf(seed: number, all: boolean): string[][] {
    const size = 3 + (seed % 3);
    const histories = Array.from({ length: size }, (): string[] => []);
    const setup = setupOf(paxos, { nodes: { proposer: 3, acceptor: size, learner: 1 }, seed });
    randomWalk(paxos, setup, seed, 120, {
      faultRates: faultRatesOf(seed),
      visit({ message, fired, world }) {
        const body = message?.body as PaxosBody | undefined;
        if (fired.length === 0 || (body?.type !== 'Prepare' && body?.type !== 'Accept')) return;
        if (all || (nodeOf(world, message!.to).state as AcceptorState).np === body.n)
          histories[Number(message!.to.slice(1)) - 1]!.push(
            body.type === 'Prepare' ? `p${body.n}` : `a${body.n}v${body.v}`,
          );
      },
    });
    return histories;
  }

  const textOf = (histories: readonly (readonly string[])[]): string =>
    histories.map((steps, row) => `A${row + 1}: ${steps.join(' ') || '-'}`).join('\n');

  function judgeRandomRuns(runs: number): void {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= runs; seed++) {
      const histories = historiesOf(seed, seed % 2 === 0);
      if (histories.flat().length === 0) continue;
      const text = textOf(histories);
      expect(verdictOn(paxos, readingsOf(paxos, text, 0).at(-1)!), text).toContain('This history can arise.');

      // “Can arise” rests on a run of the engine, so an illegal step that the checks miss would end in “not found”.
      const changed = histories.map((steps, row) =>
        steps.flatMap((step, at) => {
          const luck = roll(seed, row, at) * histories.flat().length;
          return luck < 1 ? [] : luck < 2 ? step.replace(/v.*/, 'vZ') : luck < 3 ? steps.at(-1)! : step;
        }),
      );
      if (changed.flat().length === 0) continue;
      const verdict = verdictOn(paxos, readingsOf(paxos, textOf(changed), 0).at(-1)!);
      expect(verdict, textOf(changed)).toMatch(/This history can arise|The first illegal step/);
      outcomes.add(verdict.includes('can arise') ? 'legal' : 'illegal');
    }
    expect([...outcomes].sort()).toEqual(['illegal', 'legal']);
  }

  test('from the engine can arise, and a changed one is run or refuted', () => judgeRandomRuns(16));
  test('from the engine can arise, in many runs', { tags: 'slow' }, () => judgeRandomRuns(1000));
});

describe('the cluster', () => {
  test.each<[Protocol, string, number, string]>([
    [raft, 'S1: 1 1 2 / S2: 1 1 3', 5, '1_1_2/1_1_3/-/-/-'],
    [raft, 'S2: 1 / S5: 1, votedFor S4', 3, '-/1/-/-/1;;;S4'],
    [raft, '1 / 1 / 1 / 1', 3, '1/1/1/1'],
    [raft, 'R0: 1, votedFor R1 / R2: 1', 3, '1;;;S2/-/1'],
    [vr, 'R0: 0 0 / R2: 0', 3, '0_0/-/0'],
    [vr, '0 0', 5, '0_0/-/-/-/-'],
    [paxos, 'A3: (1, x)', 5, '-/-/;1;x/-/-'],
  ])('keeps its size, and each node its place (%#)', (protocol, text, size, state) =>
    expect(encodeGrid(readingsOf(protocol, text, size)[0]!.grid)).toBe(state),
  );

  test('decides the verdict, which names it', () => {
    const text = 'S1: 1 1 2 / S2: 1 1 3';
    expect(judge(raft, text, 2)).toContain('impossible');
    expect(judge(raft, text, 5)).toMatch(
      /can arise.*cluster of 5 servers, in which S3, S4 and S5 hold no value/,
    );
  });
});

test.each<[Protocol, string, readonly string[]]>([
  [raft, 'S1: 1 1, lastApplied 7 / S2: 1', ['“lastApplied 7”']],
  [raft, 'S1: 1 / S2: 1 / currentTerm = 3', ['“currentTerm = 3”']],
  [raft, 'Suppose S2 is down / S1: 1 / S2: 1', ['“Suppose S2 is down”']],
  [raft, '10 11 / S1: 3 3 / S2: 3', ['the entries before index 10']],
  [vr, 'R0: 0, commit-number 9 / R1 (primary): 0', ['“commit-number 9”', '“primary”']],
  [raft, 'S1: 1 1 / S2: 1', []],
])('what the grid cannot hold is kept for the verdict (%#)', (protocol, text, unchecked) =>
  expect(readingsOf(protocol, text, 3)[0]!.unchecked).toEqual(unchecked),
);

test.each([
  ['10 11 12 / S1: 3 3 3, commitIndex 11', '3_3_3;;;;2'],
  ['S1: (0,1) (1,1) (2,3), commitIndex 0', '1_1_3;;;;1'],
])('commitIndex is renumbered with the entries in %j', (text, state) =>
  expect(encodeGrid(readingsOf(raft, text, 1)[0]!.grid)).toBe(state),
);

test('a promise that is denied is not left open', () => {
  expect(judge(paxos, 'A1: (1, x) / A2: - / A3: -')).toMatch(/can arise.*may have promised any ballot/);
  expect(judge(paxos, 'A1: (1, x) / A2: promised none / A3: promised none')).toContain('Phase 1 quorum');
  expect(judge(paxos, 'A1: promised none, accepted (1, x) / A2: promised 1')).toContain('Accepting implies');
});

test('a field in front of a name is no further server', () => {
  const { grid, notes } = readingsOf(raft, 'term 3,S1: 1 1 2 / term 3,S2: 1 1 / term 2,S3: 1', 3)[0]!;
  expect(grid.map(([log]) => log)).toEqual(['1 1 2', '1 1', '1']);
  expect(notes.join()).toContain('which node');
});
