import { beforeEach, expect, it, vi } from 'vitest';
import { type FakeTime, fakeTime } from '../../../tools/testing/fake-time.ts';
import { atOnce } from '../../simulator/drivers/replay.ts';
import type { Action } from '../../engine/action.ts';
import { nodeOf } from '../../engine/world.ts';
import { advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { issuedCommands } from '../../playback/lab/commands.ts';
import { leaderIn, workloadOf } from '../../playback/lab/workload.ts';
import { createPlayer, type Player } from '../../playback/player/player.ts';
import { allProtocols, protocolCalled } from '../../protocols/index.ts';
import { type LabPacing, labPacing, LINGER_MS, MAX_UNATTENDED_EVENTS } from './pacing.ts';
import { openingLab } from './open-lab.ts';
import { outcomeAt } from '../../playback/explanation/situation.ts';
import { falseClaims } from '../../../tools/testing/claims/verify.ts';
import { toppledLeader } from '../../playback/explanation/outcomes/toppled.ts';
import { nextRequest } from '../../playback/lab/next-request.ts';
import { presentingStore } from '../shell/presenting.ts';
import { adversaryOf } from '../../engine/equivocation.ts';
import { partitionAction } from '../workbench/partition.ts';
import { suggestedPartition } from '../../playback/lab/suggested-partition.ts';

const raft = (await protocolCalled('raft'))!;

let time: FakeTime;

beforeEach(() => {
  time = fakeTime();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
});

function lab() {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 5, client: 1 }, seed: 42 }));
  const player = createPlayer(run, 0, { pace: (cause, before) => pacing.pace(cause, before) });
  const pacing: LabPacing = labPacing(player, 0);
  return Object.assign(player, { playToNext: pacing.playToNext });
}

const lastIndex = (player: Player): number => player.run().branch.moments.length - 1;

it('plays at lesson pace and records only what was shown', () => {
  const player = lab();
  player.play();
  const seen: number[] = [];
  for (let s = 0; s < 40; s++) {
    time.pass(1000);
    expect(lastIndex(player)).toBe(player.moment().index);
    seen.push(player.moment().index);
  }
  // A heartbeat and its answers, eight messages, take about two seconds.
  expect(seen.at(-1)).toBeGreaterThan(80);
  expect(seen.at(-1)).toBeLessThan(240);
  player.pause();
  time.pass(3000);
  expect(player.moment().index).toBe(seen.at(-1));
});

it('resumes on the same branch after a user action', () => {
  const player = lab();
  player.play();
  time.pass(6000);
  expect(player.act({ kind: 'crash', node: 'S4' })).toBe(true);
  const { index } = player.moment();
  expect(player.store.getState()).toMatchObject({ playing: true, current: 0 });
  time.pass(6000);
  expect(player.moment().index).toBeGreaterThan(index);
  expect(player.store.getState().runs).toHaveLength(1);
});

it('stops at the next key event, or reports that there is none', () => {
  const player = lab();
  expect(player.playToNext()).toBe(true);
  time.pass(10_000);
  expect(player.store.getState().playing).toBe(false);
  expect(
    player.moment().world.nodes.filter(({ state }) => (state as { role?: string }).role === 'leader'),
  ).toHaveLength(1);
  expect(lastIndex(player)).toBe(player.moment().index);
  expect(player.playToNext()).toBe(false);
  player.act({ kind: 'crash', node: 'S4' });
  expect(player.store.getState().playing).toBe(false);
  expect(player.playToNext()).toBe(true);
});

/** The time for which the timers race, in the first two attempts at an election. */
const RACES_MS = 6000;

const protocols = await allProtocols();

/** A lab as its plain link opens it. */
function opened(id: string, scenario = ''): Player {
  const route = { page: 'lab', protocol: id, scenario, options: '', userActions: '' } as const;
  return atOnce(openingLab(protocols[id]!, route)).player;
}

const leaderOf = (player: Player) => leaderIn(player.protocol, player.moment().world);

/** Real ms until a condition holds. */
function timeUntil(isSo: () => boolean): number {
  let ms = 0;
  for (; !isSo() && ms < 60_000; ms += 100) time.pass(100);
  return ms;
}

it.each(['raft', 'multi-paxos', 'vr', 'pbft', 'tangaroa'])(
  '%s shows a leader soon, and its successor',
  (id) => {
    for (const wait of [0, 3000, 10_000]) {
      const player = opened(id);
      player.play();
      expect(timeUntil(() => leaderOf(player) !== undefined)).toBeLessThanOrEqual(2500);
      time.pass(wait);
      player.act({ kind: 'crash', node: leaderOf(player)!.id });
      const takeover = timeUntil(() => leaderOf(player) !== undefined);
      expect(takeover).toBeGreaterThan(2000);
      expect(takeover).toBeLessThanOrEqual(10_000 + RACES_MS);
      player.close();
    }
  },
);

it('gives the same run whether it is played, stepped or interrupted', () => {
  const [played, stepped] = [opened('raft'), opened('raft')];
  played.play();
  for (let i = 0; i < 40; i++) {
    time.pass(777);
    played.toggle();
  }
  played.pause();
  while (lastIndex(stepped) < lastIndex(played)) stepped.stepEvent(1);
  expect(issuedCommands(played.run().branch).byWorkload).toBeGreaterThan(1);
  expect(stepped.run().branch.moments.map(({ action, world }) => [action, world.now])).toEqual(
    played.run().branch.moments.map(({ action, world }) => [action, world.now]),
  );
});

it('shows the consequence of a fault, but not of a message that is dropped while stepping', () => {
  const player = opened('vr');
  player.act({ kind: 'drop', message: player.moment().world.inFlight[0]!.id });
  expect(player.store.getState().playing).toBe(false);
  player.act({ kind: 'crash', node: 'S1' });
  expect(player.store.getState().playing).toBe(true);
});

it('stays paused, so that two faults happen at the same time', () => {
  const player = opened('raft');
  player.play();
  time.pass(5000);
  player.toggle();
  const times = ['S1', 'S2'].map((node) => {
    player.act({ kind: 'crash', node });
    time.pass(2000);
    return [player.moment().world.now, player.moment().action!.kind];
  });
  expect(times).toEqual([
    [player.head.t, 'crash'],
    [player.head.t, 'crash'],
  ]);
});

it('crashes a proposer before the workload makes it propose', () => {
  const player = opened('paxos');
  player.act({ kind: 'crash', node: 'P1' });
  time.pass(20_000);
  const senders = player.run().branch.moments.flatMap(({ world }) => world.inFlight.map(({ from }) => from));
  expect(senders).toContain('P2');
  expect(senders).not.toContain('P1');
  expect([...issuedCommands(player.run().branch).receivers]).toEqual([['dog', ['P2']]]);
});

it.each(Object.keys(protocols))('%s undoes a fault as if it had not happened, and redoes it', (id) => {
  const [player, undisturbed] = [opened(id), opened(id)];
  player.play();
  time.pass(1500);
  const before = player.moment();
  player.act({ kind: 'crash', node: before.world.nodes.find(({ up }) => up)!.id });
  time.pass(5000);
  const after = player.moment();
  player.undo();
  expect(player.moment()).toBe(before);
  player.redo();
  expect(player.moment()).toBe(after);
  player.undo();
  for (let n = 0; n < 40; n++) player.stepEvent(1);
  for (let n = lastIndex(undisturbed); n < lastIndex(player); n++) undisturbed.stepEvent(1);
  expect(player.moment().world.nodes).toEqual(undisturbed.moment().world.nodes);
  expect(player.canUndo()).toBe(false);
});

it.each([
  ['vr', /workload has issued all/],
  ['detector', /paused after 20,000 events/],
])('%s pauses with a notice if it is left running', (id, notice) => {
  const player = opened(id);
  player.setSpeed(400);
  player.play();
  while (player.store.getState().playing && lastIndex(player) < 2 * MAX_UNATTENDED_EVENTS) time.pass(5000);
  expect(player.store.getState()).toMatchObject({
    playing: false,
    notice: expect.stringMatching(notice) as string,
  });
  expect(lastIndex(player)).toBeLessThan(MAX_UNATTENDED_EVENTS + 200);
  const end = lastIndex(player);
  player.play();
  time.pass(1000);
  expect(lastIndex(player)).toBeGreaterThan(end);
});

const isLingering = (player: Player): boolean => player.store.getState().isLingering === true;

/** Acts, and expects the lab to stand on the evidence of the outcome for a few seconds, and then to go on. */
function expectLingering(player: Player, start: number, action: Action): void {
  player.act(action);
  const { index, workload } = player.store.getState();
  const { subject, headline } = outcomeAt({ run: player.run(), index, start, workload });
  const wait = timeUntil(() => player.moment().index >= subject.at && !player.head.playing);
  expect(wait, headline).toBeLessThanOrEqual(15_100 + RACES_MS);
  time.pass(LINGER_MS - 200);
  expect([player.moment().index, isLingering(player)], headline).toEqual([subject.at, true]);
  time.pass(4000);
  expect([player.moment().index > subject.at, player.position().time], headline).toEqual([true, 'playing']);
}

/** A lab that has run for a while. */
function running(id: string, wait = 6000): { player: Player; start: number } {
  const player = opened(id);
  const start = player.moment().index;
  player.play();
  time.pass(wait);
  return { player, start };
}

it.each(['raft', 'multi-paxos', 'vr', 'pbft'])(
  '%s lingers on a partition and on its end, and goes on',
  (id) => {
    for (const wait of [4000, 9000, 15_000]) {
      const { player, start } = running(id, wait);
      const { world } = player.moment();
      expectLingering(player, start, partitionAction(world, suggestedPartition(player.protocol, world)));
      expectLingering(player, start, { kind: 'heal' });
      player.close();
    }
  },
);

it.each(['pbft', 'tangaroa'])('%s lingers on a lie', (id) => {
  for (const wait of [4000, 9000]) {
    const { player, start } = running(id, wait);
    const node = leaderOf(player)!.id;
    const ways = adversaryOf(player.protocol).ways(node, player.moment().world.setup);
    expectLingering(player, start, { kind: 'turn', node, way: ways.find((one) => one.isUsualLie)!.text });
    player.close();
  }
});

const isStill = (player: Player): boolean => !player.head.playing;

it.each(['raft', 'multi-paxos', 'vr', 'pbft', 'tangaroa', 'register'])(
  'neither a burst of requests nor a timer stops %s, and every request is answered',
  (id) => {
    const { player } = running(id);
    const burst = Array.from({ length: 5 }, () => {
      const action = nextRequest(player.run(), player.moment().world)!;
      expect(player.act(action)).toBe(true);
      time.pass(200);
      return action;
    });
    expect(new Set(burst.map((one) => JSON.stringify(one))).size).toBe(5);
    expect(
      timeUntil(() => isStill(player) || player.protocol.waiting!(player.moment().world).length === 0),
    ).toBeLessThan(60_000);
    expect(isStill(player)).toBe(false);
    expect(
      timeUntil(() => player.moment().world.nodes.some(({ timers }) => Object.keys(timers).length > 0)),
    ).toBeLessThan(60_000);
    const { id: node, timers } = player
      .moment()
      .world.nodes.find((one) => Object.keys(one.timers).length > 0)!;
    player.act({ kind: 'fire', node, timer: Object.keys(timers)[0]! });
    expect(timeUntil(() => isStill(player))).toBe(60_000);
    player.close();
  },
);

it.each(['raft', 'multi-paxos', 'pbft'])(
  '%s stops without a quorum, and any action sets it going again',
  (id) => {
    const stalled = (): Player => {
      const { player } = running(id);
      for (const node of ['S1', 'S2', 'S3']) player.act({ kind: 'crash', node });
      expect(timeUntil(() => player.position().time === 'idle')).toBeLessThan(25_000);
      return player;
    };
    for (const action of [
      { kind: 'command', node: 'C1', command: 'Y=1' },
      { kind: 'network', loss: 0.1 },
    ] as const) {
      const player = stalled();
      player.act(action);
      expect(timeUntil(() => player.position().time !== 'playing')).toBe(60_000);
      player.close();
    }
  },
);

it('stops at a violation that comes long after the last action', () => {
  const { player } = running('raft');
  player.act({ kind: 'switch', rule: 'SW-VOTE1', on: false });
  player.act({ kind: 'network', latencyMin: 60, latencyMax: 150, loss: 0.4 });
  player.setSpeed(8);
  timeUntil(() => player.position().time === 'idle');
  const { index, broken } = player.moment();
  expect([player.position().time, broken.length > 0]).toEqual(['idle', true]);
  expect(player.run().branch.moments[index - 1]!.broken).toEqual([]);
});

it.each(['raft', 'multi-paxos', 'vr', 'pbft', 'tangaroa'])(
  '%s lingers once where a long delay topples its leader',
  (id) => {
    const { player } = running(id);
    const [leader, since] = [leaderOf(player)!.id, player.moment().index];
    player.act({ kind: 'network', latencyMin: 250, latencyMax: 600 });
    expect(timeUntil(() => isLingering(player))).toBeLessThan(15_000);
    const { index } = player.moment();
    const explained = toppledLeader(player.run(), since, index)!;
    expect(explained.subject.at).toBe(index);
    expect(explained.headline).toMatch(new RegExp(`${leader}.*, because messages are too slow$`));
    expect(explained.reasons[1]).toMatch(
      /600 ms each way\. A round trip can outlast the (election|view-change) timeout/,
    );
    expect(
      falseClaims(explained, { run: player.run(), start: since, from: since + 1, cause: undefined }),
    ).toEqual([]);
    time.pass(LINGER_MS);
    expect(timeUntil(() => isStill(player))).toBe(60_000);
    player.close();
  },
);

it('blames no network for the crash of a leader', () => {
  const { player } = running('raft');
  const since = player.moment().index;
  player.act({ kind: 'network', loss: 0.05 });
  player.act({ kind: 'crash', node: leaderOf(player)!.id });
  timeUntil(() => leaderOf(player) !== undefined);
  expect([leaderOf(player) !== undefined, toppledLeader(player.run(), since, player.moment().index)]).toEqual(
    [true, undefined],
  );
});

/** A running Raft lab whose leader has just crashed. */
function leaderless(): Player {
  const player = opened('raft');
  player.play();
  time.pass(6000);
  player.act({ kind: 'crash', node: leaderOf(player)!.id });
  return player;
}

it('lets the timers race for a few seconds, and then shows the election', () => {
  const player = leaderless();
  const isVoting = () => player.moment().world.inFlight.some(({ body }) => body.type === 'RequestVote');
  const race = timeUntil(() => isVoting() || player.head.isSkipping === true);
  expect([isVoting(), race > 3000, race < 7000]).toEqual([true, true, true]);
  expect(timeUntil(() => player.head.isSkipping === true || !isVoting())).toBeGreaterThan(800);
});

it('shows the messages of a skipped wait to whoever interrupts', () => {
  const { player } = running('raft');
  for (const node of ['S1', 'S2', 'S3']) player.act({ kind: 'crash', node });
  expect(timeUntil(() => player.head.isSkipping === true)).toBeLessThan(15_000);
  player.hold();
  expect(player.head.isSkipping).toBe(false);
});

it('lingers at the same moment after a pause and a replay, and rests there on a projector and with reduced motion', () => {
  const player = leaderless();
  time.pass(1000);
  player.pause();
  player.play();
  timeUntil(() => isLingering(player));
  const { index } = player.moment();
  player.toStart();
  player.play();
  timeUntil(() => isLingering(player));
  expect([player.moment().index, isLingering(player)]).toEqual([index, true]);
  player.pause();
  time.pass(10_000);
  expect([player.moment().index, isLingering(player)]).toEqual([index, false]);

  presentingStore.setState({ presenting: true });
  const projected = leaderless();
  time.pass(40_000);
  presentingStore.setState({ presenting: false });
  expect([projected.moment().index, projected.position().time]).toEqual([index, 'idle']);

  const { player: still } = running('raft');
  still.stop();
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  still.act({ kind: 'crash', node: leaderOf(still)!.id });
  expect([still.moment().index, still.position().time]).toEqual([index, 'idle']);
});

it('runs on when its delay or loss changes', () => {
  const player = opened('raft');
  player.play();
  time.pass(6000);
  player.act({ kind: 'network', loss: 0.2 });
  time.pass(60_000);
  expect(player.position().time).toBe('playing');
});

it.each(['raft', 'multi-paxos', 'vr', 'pbft', 'tangaroa'])(
  'a leader of %s that is cut off with a client holds no request twice',
  (id) => {
    const player = opened(id);
    player.play();
    time.pass(9000);
    const [{ world }, { id: leader }] = [player.moment(), leaderOf(player)!];
    player.act(partitionAction(world, suggestedPartition(player.protocol, world)));
    player.finish();
    advance(player.run(), latest(player.run()).world.now + 1500, Infinity, workloadOf(player.protocol));
    const log = player.protocol.facts.log(nodeOf(latest(player.run()).world, leader))!;
    const values = Array.from({ length: log.last - log.first + 1 }, (_, i) =>
      JSON.stringify(log.entry(log.first + i)?.value),
    );
    expect(player.protocol.waiting!(latest(player.run()).world)).not.toEqual([]);
    expect(values).toEqual([...new Set(values)]);
  },
);

it('leaves Raft as published in a link that names a run', () => {
  const route = {
    page: 'lab',
    protocol: 'raft',
    scenario: 'two-clients',
    options: '',
    userActions: '',
  } as const;
  const optionsOf = (named: object) => atOnce(openingLab(raft, { ...route, ...named })).options;
  expect([{}, { seed: 42 }, { at: 50 }, { userActions: '3.0.crash.S1' }].map(optionsOf)).toEqual([
    { skipRetries: true },
    {},
    {},
    {},
  ]);
});
