import { describe, expect, it } from 'vitest';
import { setupOf } from '../simulator/drivers/setup.ts';
import { raft } from '../protocols/raft/raft.ts';
import { partitionLinks } from './action.ts';
import { due } from './enabled.ts';
import { fingerprint, fingerprintOf } from './fingerprint.ts';
import { initialWorld, perform } from './perform.ts';
import { roll } from './random.ts';
import { messageId, messageName, nodeOf, parseMessageName, type Setup, type World } from './world.ts';

const setup = (wishes: Partial<Parameters<typeof setupOf>[1]> = {}): Setup =>
  setupOf(raft, { nodes: { server: 3 }, seed: 5, ...wishes });

/** Performs the next `count` due actions. */
function run(world: World, count: number): World {
  for (let n = 0; n < count; n++) {
    const next = due(world);
    if (!next) return world;
    world = perform(raft, world, next.action, next.at).world;
  }
  return world;
}

const campaign = (world: World): World =>
  perform(raft, world, { kind: 'fire', node: 'S1', timer: 'election' }).world;

describe('random numbers', () => {
  it('depend only on seed and key, and are uniform', () => {
    expect(roll(1, 2, 3)).toBe(roll(1, 2, 3));
    const tenths = Array.from({ length: 10 }, () => 0);
    for (let n = 0; n < 10_000; n++) tenths[Math.floor(roll(7, n) * 10)]!++;
    for (const count of tenths) expect(Math.abs(count - 1000)).toBeLessThan(150);
  });

  it('are unaffected by dropping a message', () => {
    const world = campaign(initialWorld(raft, setup({ held: true })));
    const dropped = perform(raft, world, { kind: 'drop', message: world.inFlight[0]!.id }).world;
    const arrivals = (w: World) => Object.fromEntries(w.inFlight.map(({ id, endsAt }) => [id, endsAt]));
    const { [world.inFlight[0]!.id]: _, ...rest } = arrivals(world);
    expect(arrivals(dropped)).toEqual(rest);
  });
});

describe('the network', () => {
  it('keeps latency within the configured range', () => {
    const world = campaign(initialWorld(raft, setup({ network: { latencyMin: 10, latencyMax: 20 } })));
    for (const { sentAt, endsAt } of world.inFlight) expect(endsAt - sentAt).toBeGreaterThanOrEqual(10);
    for (const { sentAt, endsAt } of world.inFlight) expect(endsAt - sentAt).toBeLessThan(20);
  });

  it('loses messages in transit at the configured rate', () => {
    let lost = 0;
    for (let seed = 0; seed < 400; seed++) {
      const world = campaign(initialWorld(raft, setup({ seed, held: true, network: { loss: 0.25 } })));
      lost += world.inFlight.filter((message) => message.lost === 'loss').length;
    }
    expect(lost / 800).toBeGreaterThan(0.2);
    expect(lost / 800).toBeLessThan(0.3);
  });

  it('loses messages at a new partition unless they are past the midpoint', () => {
    const world = campaign(
      initialWorld(raft, setup({ held: true, network: { latencyMin: 10, latencyMax: 10 } })),
    );
    const links = partitionLinks([['S1'], ['S2', 'S3']]);
    const early = perform(raft, world, { kind: 'cut', links }, 2).world;
    const late = perform(raft, world, { kind: 'cut', links }, 8).world;
    expect(early.inFlight.map(({ lost, endsAt }) => [lost, endsAt])).toEqual([
      ['cut', 5],
      ['cut', 5],
    ]);
    expect(late.inFlight.map(({ lost }) => lost)).toEqual(['', '']);
  });

  it('does not let a partition change a message that is already marked as lost', () => {
    const world = campaign(initialWorld(raft, setup({ held: true, network: { loss: 1 } })));
    const links = partitionLinks([['S1'], ['S2', 'S3']]);
    expect(perform(raft, world, { kind: 'cut', links }, 1).world.inFlight).toEqual(world.inFlight);
  });

  it('supports one-way cuts', () => {
    const world = perform(raft, initialWorld(raft, setup({ held: true })), {
      kind: 'cut',
      links: [['S1', 'S2']],
    }).world;
    expect(
      campaign(world)
        .inFlight.map(({ to, lost }) => [to, lost])
        .sort(),
    ).toEqual([
      ['S2', 'cut'],
      ['S3', ''],
    ]);
    const back = perform(raft, world, { kind: 'fire', node: 'S2', timer: 'election' }).world;
    expect(back.inFlight.map(({ lost }) => lost)).toEqual(['', '']);
  });

  it('gives duplicates their own id, and delays messages unchanged', () => {
    const world = campaign(initialWorld(raft, setup({ held: true })));
    const [first] = world.inFlight;
    const doubled = perform(raft, world, { kind: 'duplicate', message: first!.id }).world;
    expect(doubled.inFlight).toHaveLength(3);
    expect(new Set(doubled.inFlight.map(({ id }) => id)).size).toBe(3);
    const delayed = perform(raft, world, { kind: 'delay', message: first!.id, by: 50 }).world;
    expect(delayed.inFlight.find(({ id }) => id === first!.id)).toEqual({
      ...first!,
      endsAt: first!.endsAt + 50,
    });
  });

  it('round-trips message ids through their names', () => {
    const { cluster } = setup();
    const id = messageId(0, 2, 14);
    expect(messageName(cluster, id)).toBe('S1>S3#14');
    expect(parseMessageName(cluster, 'S1>S3#14')).toBe(id);
    for (const odd of ['', 'S1', 'S1>S9#1', 'S1>S3#', 'S1>S3#1e9', 'S1>S3#-1'])
      expect(parseMessageName(cluster, odd)).toBeUndefined();
  });
});

describe('crashes', () => {
  it('keep what is on disk and lose the rest', () => {
    const world = run(initialWorld(raft, setup()), 30);
    const leader = world.nodes.find(({ state }) => (state as { role: string }).role === 'leader')!;
    const written = perform(raft, world, { kind: 'command', node: leader.id, command: 'x=1' }).world;
    const down = nodeOf(perform(raft, written, { kind: 'crash', node: leader.id }).world, leader.id);
    const was = nodeOf(written, leader.id).state as Record<string, unknown>;
    expect(down.up).toBe(false);
    expect(down.timers).toEqual({});
    const is = down.state as Record<string, unknown>;
    expect([is.currentTerm, is.votedFor, is.log]).toEqual([was.currentTerm, was.votedFor, was.log]);
    expect([is.role, is.commitIndex, is.nextIndex]).toEqual(['follower', 0, {}]);
  });

  it('reject impossible actions with a clear error', () => {
    const world = initialWorld(raft, setup());
    expect(() => perform(raft, world, { kind: 'restart', node: 'S1' })).toThrow('S1 is running');
    expect(() => perform(raft, world, { kind: 'crash', node: 'S9' })).toThrow('no node is called S9');
    expect(() => perform(raft, world, { kind: 'fire', node: 'S1', timer: 'heartbeat' })).toThrow(
      'no heartbeat timer',
    );
    expect(() => perform(raft, world, { kind: 'deliver', message: 7 })).toThrow('no longer in flight');
  });
});

describe('a reset', () => {
  it('restores the initial state except for time, message counters and switches', () => {
    const start = initialWorld(raft, setup());
    const late = run(start, 60);
    const torn = perform(raft, late, { kind: 'cut', links: [['S1', 'S2']] }).world;
    const weak = perform(raft, torn, { kind: 'switch', rule: 'SW-MIN', on: false }).world;
    const { world } = perform(raft, weak, { kind: 'again' }, late.now + 5);
    expect(world.now).toBe(late.now + 5);
    expect(world.nodes.map(({ state }) => state)).toEqual(start.nodes.map(({ state }) => state));
    expect([world.inFlight, world.cuts, world.off]).toEqual([[], start.cuts, ['SW-MIN']]);
    expect(world.nodes.map(({ sent }) => sent)).toEqual(late.nodes.map(({ sent }) => sent));
    for (const { timers } of world.nodes)
      for (const { startedAt } of Object.values(timers)) expect(startedAt).toBe(world.now);
    // The run continues without reusing a message id.
    const on = run(world, 60);
    expect(on.nodes.some(({ sent }, i) => sent.some((n, j) => n > late.nodes[i]!.sent[j]!))).toBe(true);
  });
});

describe('time', () => {
  it('pauses and resumes timers', () => {
    const world = initialWorld(raft, setup({ held: true }));
    expect(due(world)).toBeUndefined();
    const later = perform(raft, world, { kind: 'hold', held: false }, 1000).world;
    for (const [i, node] of later.nodes.entries()) {
      const was = world.nodes[i]!.timers.election!;
      expect(node.timers.election!.dueAt - later.now).toBeCloseTo(was.dueAt - was.startedAt);
    }
  });

  it('uses preset timeouts before random ones', () => {
    const world = initialWorld(raft, setup({ timeouts: { S1: [77] } }));
    expect(world.nodes[0]!.timers.election!.dueAt).toBe(77);
    expect(world.nodes[1]!.timers.election!.dueAt).toBeGreaterThanOrEqual(150);
  });
});

describe('fingerprints', () => {
  it('are equal for equal content, and only then', () => {
    expect(fingerprintOf({ a: 1, b: [2, 'x'] })).toBe(fingerprintOf({ b: [2, 'x'], a: 1 }));
    expect(fingerprintOf({ a: 1 })).not.toBe(fingerprintOf({ a: 2 }));
    expect(fingerprintOf([1, 2])).not.toBe(fingerprintOf([2, 1]));
  });

  it('ignore time but include every message', () => {
    const world = campaign(initialWorld(raft, setup({ held: true })));
    expect(fingerprint(perform(raft, world, { kind: 'wait', until: 500 }).world)).toBe(fingerprint(world));
    expect(
      fingerprint(perform(raft, world, { kind: 'drop', message: world.inFlight[0]!.id }).world),
    ).not.toBe(fingerprint(world));
  });

  it('differ between the states of a run', () => {
    let world = initialWorld(raft, setup({ nodes: { server: 5, client: 1 } }));
    const seen = new Set<number>();
    for (let n = 0; n < 300; n++) {
      world = run(world, 1);
      seen.add(fingerprint(world));
    }
    expect(seen.size).toBeGreaterThan(40);
  });
});
