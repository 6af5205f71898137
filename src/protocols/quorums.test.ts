/** Compares each declared quorum with what the protocol's rules do. */
import { describe, expect, it } from 'vitest';
import { shortfallInWords } from '../simulator/liveness/reach-in-words.ts';
import { lacksQuorum, reachesIn } from '../simulator/liveness/reach.ts';
import { act, latest, type Run, tick } from '../simulator/drivers/run.ts';
import type { Protocol } from '../engine/protocol.ts';
import { collectorsOf, commonQuorum } from '../engine/quorum.ts';
import { hasDecided } from '../playback/explanation/analysis/decided.ts';
import { leaderIn, workloadOf, decidesOnce } from '../playback/lab/workload.ts';
import { openScenario } from '../playback/player/scenario.ts';
import { keyEventOf } from '../simulator/timeline/key-events.ts';
import { eventAt } from '../simulator/timeline/timeline.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

function comesTrue(run: Run, holds: () => unknown, workload?: ReturnType<typeof workloadOf>): boolean {
  for (let left = 400; left > 0 && !holds() && tick(run, Infinity, workload); left--);
  return Boolean(holds());
}

/** With only `alive` voters: whether the declaration leaves a quorum, and whether anybody gets a result. */
function trial(protocol: Protocol, off: string | undefined, alive: number): readonly boolean[] {
  const scenario = protocol.scenarios[0]!;
  // With an even number, half is not a majority.
  const nodes = { ...scenario.nodes, ...(scenario.nodes.server && { server: 4 }) };
  const { run } = openScenario(protocol, { ...scenario, nodes, held: false, script: [] });
  const world = () => latest(run).world;
  const { voters } = commonQuorum(protocol, world())!;
  if (protocol.workload?.awaitsLeader) comesTrue(run, () => leaderIn(protocol, world()));
  const leader = leaderIn(protocol, world())?.id ?? voters[0]!;
  if (off) act(run, { kind: 'switch', rule: off, on: false });
  // A process that counts its own vote at boot would not notice the switch.
  if (decidesOnce(protocol)) act(run, { kind: 'again' });
  for (const node of voters.filter((id) => id !== leader).slice(alive - 1)) {
    act(run, { kind: 'crash', node });
    for (const { id, from } of world().inFlight) if (from === node) act(run, { kind: 'drop', message: id });
  }
  const isDeclared = !lacksQuorum(protocol, world());
  function hasResult(): boolean {
    const { index, history, fired } = latest(run);
    const event = eventAt(run.branch, index);
    if (!event) return false;
    if (hasDecided(run)) return true;
    const kind = keyEventOf(protocol.facts, event, history, run.branch.moments[index - 1]!.history)?.kind;
    const isAborted = fired.some(({ notes }) => notes.some(({ what }) => what === 'aborted'));
    return !isAborted && ['answered', 'completed', 'installed'].includes(kind ?? '');
  }
  return [isDeclared, comesTrue(run, hasResult, workloadOf(protocol))];
}

describe.each(Object.values(protocols).filter(({ quorum }) => quorum))('the quorum of $id', (protocol) => {
  function isExact(off?: string): void {
    for (const alive of [1, 2, 3]) {
      const [isDeclared, works] = trial(protocol, off, alive);
      expect.soft(isDeclared, `${alive} voters without ${off}`).toBe(works);
    }
  }

  it('is the number of voters with which it works', () => isExact());
  it('is so with any safety rule off', { tags: 'slow' }, () =>
    Object.keys(protocol.switches)
      .filter((id) => protocol.switches[id]!.breaks.length > 0)
      .forEach(isExact),
  );
});

describe('a Raft server', () => {
  const raft = protocols.raft!;
  const after = (server: number, voters: number, ...script: string[]) =>
    latest(
      openScenario(raft, {
        ...raft.scenarios[0]!,
        nodes: { server },
        options: { voters, catchUp: false },
        script,
      }).run,
    ).world;

  it('counts by its own switches', () => {
    const world = after(4, 4, 'switch off SW-QUORUM at S2');
    expect(collectorsOf(raft, world).map(({ needs }) => needs[0]!.needed)).toEqual([3, 2, 3, 3]);
  });

  it('is shown the same counts in its panels', async () => {
    const world = after(4, 4, 'switch off SW-QUORUM at S2', 'timeout S1', 'timeout S2');
    const { electable, quorumProgress } = await raft.viewModel.lazy!.load();
    expect(electable!(world).map(({ counts }) => counts[0]!.needed)).toEqual([3, 2, 3, 3]);
    expect(quorumProgress!(world).map(({ tallies }) => tallies[0]!.needed)).toEqual([3, 2]);
  });

  it('needs both sets of a joint configuration', () => {
    const world = after(
      5,
      3,
      'elect S1',
      'submit X=1 to S1',
      'settle',
      'crash S4',
      'crash S5',
      'change members to S3 S4 S5 at S1',
      'settle',
    );
    expect(lacksQuorum(raft, world)).toBe(true);
    expect(shortfallInWords(reachesIn(raft, world)![0]!)).toBe(
      'S4 and S5 are down. In its joint configuration, S1 needs 2 of S3, S4 and S5, but of these it can reach only S3.',
    );
  });
});
