import { describe, expect, it } from 'vitest';
import { act, advance, latest, type Run, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { languageOf } from '../course/lesson/language/script.ts';
import { lessonLines } from '../course/lesson/language/run-to-script.ts';
import { allProtocols } from './index.ts';
import { raft } from './raft/raft.ts';
import type { ServerState } from './raft/state.ts';
import { readUserActions, userActionsOf, writeUserActions } from '../simulator/timeline/user-actions.ts';
import { due, enabled, MAX_WAITING } from '../engine/enabled.ts';
import { fingerprint } from '../engine/fingerprint.ts';
import { localTime } from '../engine/node-faults.ts';
import { nodeOf } from '../engine/world.ts';

function play(run: Run, script: string): Run {
  const nodes = latest(run).world.setup.cluster.ids;
  for (const text of script.split(';')) {
    const line = languageOf(run.protocol).action(text.trim(), { nodes });
    if (!line.ok) throw new Error(`cannot read "${text}"`);
    line.play(run, latest(run).index);
  }
  return run;
}

const raftAfter = (script: string, options = {}): Run =>
  play(startRun(raft, setupOf(raft, { nodes: { server: 3, client: 2 }, seed: 1, options })), script);
const node = (run: Run, id: string) => nodeOf(latest(run).world, id);
const state = (run: Run, id: string) => node(run, id).state as ServerState;
const left = (run: Run, id: string, timer = 'election') =>
  node(run, id).timers[timer]!.dueAt - latest(run).world.now;
const broken = (run: Run) => latest(run).broken.map(({ property }) => property);

describe('a paused node', () => {
  it('is replaced as leader, and learns of it only when it resumes', () => {
    const run = raftAfter('elect S1; settle; pause S1; wait 2s');
    expect(state(run, 'S1')).toMatchObject({ role: 'leader', currentTerm: 1 });
    expect(['S2', 'S3'].map((id) => state(run, id).role).sort()).toEqual(['follower', 'leader']);
    play(run, 'resume S1; settle');
    expect(state(run, 'S1').role).toBe('follower');
  });

  it('keeps a bounded queue of messages, which nobody can deliver', () => {
    const run = raftAfter('elect S1; settle; pause S2; wait 5s; settle');
    const { world } = latest(run);
    expect(world.inFlight.filter(({ to }) => to === 'S2').length).toBeGreaterThanOrEqual(MAX_WAITING);
    expect(world.inFlight.length).toBeLessThanOrEqual(MAX_WAITING + 1);
    expect(JSON.stringify(enabled(world))).not.toMatch(/deliver|S2/);
    for (const line of ['deliver AppendEntries S1 -> S2', 'timeout S2', 'submit X=1 to S2', 'pause S2'])
      expect(() => play(run, line)).toThrow('S2 is paused: resume it first');
  });

  it.each([
    'pause S2; wait 100ms; resume S2',
    'pause S2; wait 30ms; hold timers; wait 30ms; resume S2; wait 40ms; release timers',
    'hold timers; wait 30ms; pause S2; wait 30ms; release timers; wait 40ms; resume S2',
    'hold timers; wait 30ms; pause S2; wait 30ms; resume S2; wait 40ms; release timers',
    'pause S2; wait 30ms; hold timers; wait 30ms; release timers; wait 40ms; resume S2',
  ])('continues its timers where they stood: %s', (script) => {
    const run = raftAfter('wait 10ms');
    const before = left(run, 'S2');
    expect(left(play(run, script), 'S2')).toBeCloseTo(before);
  });

  it('serves a stale read under its lease, but not with ReadIndex alone', () => {
    const script = `elect S1; settle; ask C1 to write X=1 at S1; settle; beat S1; settle; pause S1; wait 1s;
      ask C1 to write X=2 at S2; wait 200ms; resume S1; ask C2 to read X at S1; deliver last ClientRequest C2 -> S1`;
    const options = { noop: true, reads: 'read-index' };
    expect(broken(raftAfter(script, { ...options, lease: 90 }))).toEqual(['I13']);
    expect(broken(play(raftAfter(script, options), 'wait 1s'))).toEqual([]);
  });

  it('can crash, and is not paused after its restart', () => {
    const run = raftAfter(
      'elect S1; settle; pause S2; wait 100ms; crash S2; restart S2; write X=1 to S1; wait 200ms',
    );
    expect(state(run, 'S2').log.length).toBe(1);
  });
});

describe('a wrong clock', () => {
  it('stretches running and new timers, and what the node takes for the time', () => {
    const run = raftAfter('wait 100ms');
    const before = left(run, 'S2');
    play(run, 'clock of S2 runs at 50 percent');
    expect(left(run, 'S2')).toBeCloseTo(2 * before);
    play(run, 'clock of S1 runs at 200 percent; elect S1');
    const { startedAt, dueAt } = node(run, 'S1').timers.heartbeat!;
    expect(dueAt - startedAt).toBeCloseTo(Number(latest(run).world.setup.options.heartbeat) / 2);
    const { now } = latest(run).world;
    expect(localTime(node(run, 'S2'), now)).toBeCloseTo(100 + (now - 100) / 2);
  });

  it('refuses a rate that would stop or flood the run', () => {
    expect(() => raftAfter('clock of S1 runs at 0 percent')).toThrow('between 0.01 and 100');
  });
});

it('a slow link delays only its own new messages, outlasts a partition, and ends with heal', () => {
  const run = raftAfter(
    'hold timers; slow S1 -> S2 by 500ms; cut S2 - S3; partition S1 S2 S3 C1 | C2; timeout S1',
  );
  const flights = () =>
    latest(run).world.inFlight.map(({ to, sentAt, endsAt }) => [to, endsAt - sentAt > 500]);
  expect(flights()).toEqual([
    ['S3', false],
    ['S2', true],
  ]);
  play(run, 'drop all; heal; timeout S1');
  expect(flights().map(([, isSlow]) => isSlow)).toEqual([false, false]);
  expect(latest(run).world.network).toEqual(latest(run).world.setup.network);
});

describe('a node that does not sync', () => {
  const script = (flush: string) =>
    `hold timers; elect S1; settle; S2 stops syncing; partition S1 S2 | S3; write X=1 to S1; settle; ${flush} crash S2; restart S2`;

  it('loses acknowledged entries in a crash, so a committed one is lost', () => {
    const run = raftAfter(script(''));
    expect([state(run, 'S2').log.length, state(run, 'S2').currentTerm]).toEqual([0, 1]);
    play(run, 'crash S1; heal; elect S3');
    expect(broken(run)).toContain('I4');
  });

  it('keeps what it has flushed', () => {
    expect(state(raftAfter(script('S2 starts syncing;')), 'S2').log.length).toBe(1);
  });
});

it('a rule that is off at one node is on at the others', () => {
  const run = raftAfter('hold timers; switch off SW-VOTE-DISK at S2; elect S1; settle; crash S2; crash S3');
  expect(['S2', 'S3'].map((id) => state(run, id).votedFor)).toEqual([null, 'S1']);
  play(run, 'reset');
  expect(node(run, 'S2').faults).toEqual({ off: ['SW-VOTE-DISK'] });
  play(run, 'switch on SW-VOTE-DISK');
  expect(node(run, 'S2')).not.toHaveProperty('faults');
});

it('Raft promises no progress beside a removed server, unless its leader is sticky', () => {
  const removal = 'elect S1; settle; partition S1 S2 C1 C2 | S3; remove S3 at S1; settle';
  const mayStall = (script: string, options = {}) => raft.mayStall!(latest(raftAfter(script, options)).world);
  expect(mayStall('elect S1; settle')).toBe(false);
  expect(mayStall(removal)).toBe(true);
  expect(mayStall(removal, { sticky: true })).toBe(false);
});

const ALL =
  'pause S1; resume S1; clock of S2 runs at 25 percent; S3 stops syncing; S3 starts syncing; slow S1 - S2 by 80ms; slow S3 -> S1 by 5ms; switch off SW-VOTE1 at S2';

it('the faults survive a link and a script', () => {
  const run = raftAfter(ALL);
  const { cluster } = latest(run).world.setup;
  const actions = userActionsOf(run.branch);
  expect(readUserActions(cluster, writeUserActions(cluster, actions))).toEqual(actions);
  expect(lessonLines(run)).toEqual({ ok: true, lines: ALL.split('; ') });
  expect(() => readUserActions(cluster, '0.0.clock.S1.0')).toThrow('not a clock rate');
});

it('each fault changes the fingerprint, and undoing it changes it back', () => {
  const prints = (script: string) => fingerprint(latest(raftAfter(script)).world);
  const healthy = prints('wait 0ms');
  for (const [fault, cure] of [
    ['pause S1', 'resume S1'],
    ['clock of S1 runs at 50 percent', 'clock of S1 runs at 100 percent'],
    ['S1 stops syncing', 'S1 starts syncing'],
    ['slow S1 -> S2 by 5ms', 'slow S1 -> S2 by 0ms'],
    ['switch off SW-VOTE1 at S1', 'switch on SW-VOTE1 at S1'],
  ]) {
    expect(prints(fault!), fault).not.toBe(healthy);
    expect(prints(`${fault}; ${cure}`), cure).toBe(healthy);
  }
});

it.each(Object.values(await allProtocols()))(
  'in $id a paused node does not change, and time goes on',
  (protocol) => {
    const run = startRun(protocol, setupOf(protocol, { nodes: protocol.searchClusters[0]!, seed: 1 }));
    for (const request of protocol.requests(latest(run).world).slice(0, 1)) act(run, request);
    const { id, state: before } = latest(run).world.nodes[1]!;
    act(run, { kind: 'pause', node: id });
    advance(run, 2000, 2000);
    expect(node(run, id).state).toBe(before);
    act(run, { kind: 'resume', node: id });
    expect(due(latest(run).world)?.at ?? Infinity).toBeGreaterThanOrEqual(latest(run).world.now);
    advance(run, 4000, 2000);
  },
);
