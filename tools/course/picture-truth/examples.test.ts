/** Moments at which a picture is easily false, and which random runs seldom reach. */
import { describe, expect, it } from 'vitest';
import type { Protocol } from '../../../src/engine/protocol.ts';
import { defineProtocol } from '../../../src/protocols/kit/protocol.ts';
import { paxos } from '../../../src/protocols/paxos/paxos.ts';
import { pbft } from '../../../src/protocols/pbft/pbft.ts';
import { raft } from '../../../src/protocols/raft/raft.ts';
import { latest, startRun } from '../../../src/simulator/drivers/run.ts';
import { setupOf } from '../../../src/simulator/drivers/setup.ts';
import { playLines } from '../../testing/scenes.ts';
import { type Picture, pictureAt } from './picture.ts';

/** Starts a run. The result plays more lines, and gives the picture after them. */
function player(
  protocol: Protocol,
  nodes: Readonly<Record<string, number>>,
): (...lines: string[]) => Picture {
  const run = startRun(protocol, setupOf(protocol, { nodes, held: true }));
  return (...lines) => {
    playLines(run, lines);
    return pictureAt(run, latest(run).index);
  };
}

function logOf({ logs }: Picture, id: string): readonly string[] {
  const { cells = [], count } = logs.find(({ node }) => node === id) ?? {};
  return [
    ...cells.map(({ index, text, epoch, marks }) => [`${index}: ${text} @ ${epoch}`, ...marks].join(', ')),
    ...(count ? [`${count.had} of ${count.needed} ${count.name}`] : []),
  ];
}

describe('a view change in PBFT', () => {
  const timeouts = (...ids: string[]): readonly string[] => ids.map((id) => `fire view-change of ${id}`);
  const proposed = (): ReturnType<typeof player> => {
    const play = player(pbft, { server: 4, client: 2 });
    play('submit X=1 to C1', 'S1 receives REQUEST from C1', 'every node receives PRE-PREPARE from S1');
    return play;
  };

  it('draws the request of the new view, and not an old certificate', () => {
    const play = proposed();
    play(
      'S4 receives PREPARE from S2',
      'drop all',
      'submit X=2 to C2',
      'fire retry of C2',
      'S2 receives REQUEST from C2',
      'drop all',
    );
    play(...timeouts('S1', 'S2', 'S3'), 'S2 receives VIEW-CHANGE from every node');
    const picture = play('S4 receives NEW-VIEW from S2', 'S4 receives PRE-PREPARE from S2');
    expect(logOf(picture, 'S4')).toEqual(['1: X=2 @ 1, pre-prepared', '1: X=1 @ 0, deleted']);
    // The old certificate is all that it has left, but it has not overwritten X=2.
    expect(logOf(play('fire view-change of S4'), 'S4')).toEqual(['1: X=1 @ 0, prepared']);
  });

  it('counts the PREPAREs of the view that the cell shows', () => {
    const play = proposed();
    play('S3 receives PREPARE from S2', 'drop all', ...timeouts('S2', 'S3', 'S4'));
    const picture = play('S2 receives VIEW-CHANGE from every node', 'S3 receives NEW-VIEW from S2');
    expect(logOf(picture, 'S3')).toEqual(['1: X=1 @ 1, pre-prepared', '1 of 2 PREPAREs']);
  });

  it('does not strike out a committed request at a timeout', () => {
    const play = proposed();
    const picture = play('S3 receives PREPARE from S4', 'S4 receives PREPARE from S3', ...timeouts('S2'));
    expect(logOf(picture, 'S3')).toContain('1: X=1 @ 0, prepared, committed');
    expect(logOf(picture, 'S2')).toEqual([]);
  });

  it('strikes out a request when the null request takes its number', () => {
    const play = proposed();
    play(
      'drop all',
      'submit X=2 to C2',
      'S1 receives REQUEST from C2',
      'every node receives PRE-PREPARE from S1',
    );
    play('S3 receives PREPARE from every node', 'drop all', ...timeouts('S2', 'S3', 'S4'));
    const picture = play('S2 receives VIEW-CHANGE from every node', 'S3 receives NEW-VIEW from S2');
    expect(logOf(picture, 'S3').filter((cell) => cell.includes('deleted'))).toEqual(['1: X=1 @ 0, deleted']);
  });
});

describe('what a Raft leader knows', () => {
  const replicated = (): readonly [ReturnType<typeof player>, Picture] => {
    const play = player(raft, { server: 3 });
    return [
      play,
      play(
        'elect S1',
        'settle',
        'write X=1 to S1',
        'deliver AppendEntries S1->S2',
        'deliver AppendEntries S1->S3',
      ),
    ];
  };

  it('is a count of acknowledgments, however many copies there are', () => {
    const [, picture] = replicated();
    expect(logOf(picture, 'S1')).toEqual(['1: X=1 @ 1, committed', '1 of 2 acks']);
  });
});

it('does not say that nobody knows a chosen value after the proposer that knew has crashed', () => {
  const play = player(paxos, { proposer: 1, acceptor: 3, learner: 1 });
  play('propose cat by P1', 'every node receives Prepare from P1', 'P1 receives Promise from every node');
  expect(play('every node receives Accept from P1').outlines[0]!.says).toBe(
    'ballot 1: chosen, though nobody knows yet',
  );
  const { outlines } = play('deliver Accepted A1->P1', 'deliver Accepted A2->P1', 'drop all', 'crash P1');
  expect(outlines[0]!.says).toBe('accepted in ballot 1: cat is chosen');
});

it('draws the refusal of a snapshot from an earlier term as a refusal', () => {
  const play = player(raft, { server: 3 });
  play(
    'elect S1',
    'settle',
    'crash S3',
    'write X=1 to S1',
    'settle',
    'snapshot S1',
    'restart S3',
    'drop all',
  );
  play('fire heartbeat of S1', 'timeout S3');
  const { messages } = play('deliver InstallSnapshot S1->S3');
  expect(messages.find(({ message }) => message.body.type === 'InstallSnapshotReply')).toMatchObject({
    label: '✕ snapshot: term 2',
    shape: 'refusal',
    tone: 'bad',
  });
});

it('draws what a protocol declares a refusal as one, even if it has no fields', () => {
  const { viewModel } = defineProtocol({
    ...{ id: 'nack', title: 'Nack', cite: 'Test', kinds: {}, scenarios: [], properties: {} },
    isRefusal: ({ body }) => body.type === 'Nack',
  });
  const { world } = latest(startRun(raft, setupOf(raft, { nodes: { server: 3 } })));
  const shapeOf = (type: string): string =>
    viewModel.messageDisplay({ from: 'S1', to: 'S2', body: { type } } as never, world).shape;
  expect(['Ack', 'Nack'].map(shapeOf)).toEqual(['success', 'refusal']);
});
