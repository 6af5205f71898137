/** Labels that depend on the situation, and claims that protocols must word alike. */
import { expect, it } from 'vitest';
import { playLines } from '../../tools/testing/scenes.ts';
import { latest, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import type { Protocol } from '../engine/protocol.ts';
import { nodeOf, type World } from '../engine/world.ts';
import { consensus } from './consensus/consensus.ts';
import { byzantinePaxos } from './leaderless/byzantine-paxos.ts';
import { leaderless } from './leaderless/leaderless.ts';
import { register } from './register/register.ts';
import { raft } from './raft/raft.ts';
import { twoPhaseCommit } from './two-phase-commit/two-phase-commit.ts';
import { vr } from './vr/vr.ts';

function play(protocol: Protocol, nodes: Record<string, number>, lines: string[], options = {}): World {
  const run = startRun(protocol, setupOf(protocol, { nodes, options, held: true }));
  playLines(run, lines);
  return latest(run).world;
}

it.each([raft, vr])('$title accepts "is" and "are" in a claim about members', (protocol) => {
  const check = (text: string) => () =>
    play(protocol, { server: 5, client: 1 }, [`? members of S1 ${text}`], { voters: 3 });
  for (const verb of ['is', 'are']) {
    expect(check(`${verb} S1 S2 S3`)).not.toThrow();
    expect(check(`${verb} S3 S4 S5`)).toThrow('S1 S2 S3');
  }
});

it('does not present a no vote as an acknowledgment', () => {
  const world = play(twoPhaseCommit, { coordinator: 1, participant: 3 }, [
    'submit vote no to P2',
    'begin',
    'deliver Prepare C->P2',
    'deliver No P2->C',
  ]);
  expect(twoPhaseCommit.viewModel.nodeDisplay(nodeOf(world, 'C'), world).card?.[0]?.text).toBe('2 acks due');
});

it('mentions 2av in a 1b message only if that phase is enabled', () => {
  const report = (...lines: string[]): string => {
    const world = play(byzantinePaxos, { server: 4 }, [
      ...lines,
      'every node receives 1b from every node',
      'S2 receives 1c from S1',
      'drop all',
      'fire round of S2',
    ]);
    return byzantinePaxos.viewModel.messageDisplay(world.inFlight[0]!, world).says;
  };
  expect(report()).toContain('2av A@0');
  expect(report('switch off LSW-BACK')).not.toContain('2av');
});

it('shows the highest value that each FloodSet process has received', () => {
  const lines = ['rounds begin', 'next round', 'crash P1 after reaching P2', 'settle'];
  const world = play(consensus, { process: 3 }, lines, { inputs: '10 0 5' });
  const shown = ['P2', 'P3'].map(
    (id) => consensus.viewModel.nodeDisplay(nodeOf(world, id), world).card?.[1]?.text,
  );
  expect(shown).toEqual(['max 10', 'max 5']);
});

it('shows a register client’s result only until its next operation starts', () => {
  const result = (...lines: string[]): string | undefined => {
    const world = play(register, { server: 3, client: 1 }, ['submit X=7 to C1', 'settle', ...lines]);
    return register.viewModel.nodeDisplay(nodeOf(world, 'C1'), world).result;
  };
  expect(result()).toBe('w 7');
  expect(result('submit X? to C1')).toBeUndefined();
  expect(result('submit X? to C1', 'settle')).toBe('r 7');
});

it('shows which proposals each leaderless server holds', () => {
  const round = ['S1', 'S2', 'S3', 'S4'].map((id) => `fire round of ${id}`);
  const world = play(leaderless, { server: 4 }, ['settle', ...round, 'drop 1c S1->S3', 'settle']);
  const shown = ['S2', 'S3'].map((id) => leaderless.viewModel.nodeDisplay(nodeOf(world, id), world).result);
  expect(shown).toEqual(['ABCD', '-BCD']);
});
