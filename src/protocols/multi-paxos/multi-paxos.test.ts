/** Tests of Multi-Paxos: message complexity, latency, liveness, claims and views. */
import { describe, expect, it } from 'vitest';
import { act, advance, latest, type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf, type SetupOptions } from '../../simulator/drivers/setup.ts';
import { fingerprintOf } from '../../engine/fingerprint.ts';
import { nodeOf, type Options } from '../../engine/world.ts';
import { languageOf, claimContextOf } from '../../course/lesson/language/script.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { viewModel } from './view-model.ts';
import { scenarios } from './scenarios.ts';
import { multiPaxos } from './multi-paxos.ts';
import type { ClientState } from '../kit/client.ts';
import { ballotAfter, leaderOf } from './state.ts';
import { servers } from './vocabulary.ts';

const language = languageOf(multiPaxos);

/** Starts a run with timers held. */
const begin = (settings: SetupOptions): Run =>
  startRun(multiPaxos, setupOf(multiPaxos, { held: true, ...settings }));

const scopeOf = (run: Run) => ({ nodes: latest(run).world.setup.cluster.ids });

/** Performs a lesson action. */
function say(run: Run, line: string, since = 0): void {
  const action = language.action(line, scopeOf(run));
  if (!action.ok) throw new Error(`${line}: ${action.message} ${action.hint ?? ''}`);
  action.play(run, since);
}

/** Evaluates a claim: true, or a description of the actual state. */
function judge(run: Run, line: string, since = 0): boolean | string {
  const claim = language.claim(line, scopeOf(run));
  if (!claim.ok) throw new Error(`${line}: ${claim.message} ${claim.hint ?? ''}`);
  return claim.test(claimContextOf(run, since));
}

/** A run in which S1, S2, … begin in these states. */
function given(...states: readonly string[]): Run {
  const run = begin({ nodes: { server: states.length } });
  states.forEach((text, i) => act(run, { kind: 'given', node: `S${i + 1}`, text }));
  return run;
}

/** Message counts by type, from a timeline index on. */
function sent(run: Run, since: number): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  run.branch.moments.slice(since + 1).forEach(({ world, fired }, i) => {
    const old = new Set(run.branch.moments[since + i]!.world.inFlight.map(({ id }) => id));
    if (fired.length > 0)
      for (const { id, body } of world.inFlight)
        if (!old.has(id)) counts[body.type] = (counts[body.type] ?? 0) + 1;
  });
  return counts;
}

/** A run with a leader and no messages in flight. */
function led(servers: number, options: Options = {}): Run {
  const run = begin({ nodes: { server: servers }, options });
  say(run, 'elect S1');
  say(run, 'settle');
  return run;
}

/** Message counts for deciding this many slots in sequence. */
function sentFor(run: Run, slots: number): Readonly<Record<string, number>> {
  const since = latest(run).index;
  for (let n = 1; n <= slots; n++) {
    say(run, `write v${n} to S1`);
    say(run, 'settle');
  }
  return sent(run, since);
}

/** Virtual ms from a client's request to its answer when every message takes 10. */
function delayOf(options: Options, requests = 2): number {
  const network = { latencyMin: 10, latencyMax: 10 };
  const run = begin({ nodes: { server: 3, client: 1 }, options, network });
  say(run, 'elect S1');
  say(run, 'settle');
  let from = 0;
  for (let n = 0; n < requests; n++) {
    from = latest(run).world.now;
    say(run, 'ask C1 to write x at S1');
    say(run, `run until replies to C1 are ${n + 1}`);
  }
  return latest(run).world.now - from;
}

/** Five servers crash in turn on a lossy network while two clients send requests. All are up at the end. */
function roughRun(seed: number): Run {
  const options = {
    learn: ['leader', 'all'][seed % 2]!,
    gaps: ['noop', 'next command', 'wait'][seed % 3]!,
    phase1: seed % 4 === 0 ? 'every slot' : 'once',
    window: seed % 5,
  };
  const network = { loss: 0.15, duplication: 0.1 };
  const run = begin({ nodes: { server: 5, client: 2 }, seed, options, held: false, network });
  for (let n = 1; n <= 60; n++) {
    advance(run, n * 100);
    for (const action of multiPaxos.requests(latest(run).world)) act(run, action);
    // Each is down for 400 ms, one after the other.
    const node = `S${(Math.floor(n / 6) % 5) + 1}`;
    if (n % 6 === 0) act(run, { kind: 'crash', node });
    else if (n % 6 === 4 && n > 6) act(run, { kind: 'restart', node });
  }
  for (const { id, up } of latest(run).world.nodes) if (!up) act(run, { kind: 'restart', node: id });
  return run;
}

describe('Multi-Paxos', () => {
  it.each([3, 5, 7])('costs 2(N−1) messages per slot with N = %i and a distinguished learner', (n) => {
    expect(sentFor(led(n), 10)).toEqual({ Accept: 10 * (n - 1), Accepted: 10 * (n - 1) });
  });

  it.each([3, 5, 7])('costs N(N−1) messages per slot with N = %i when all servers learn', (n) => {
    const { Accept, Accepted, ...others } = sentFor(led(n, { learn: 'all' }), 10);
    expect(Accept! + Accepted!).toBe(10 * n * (n - 1));
    expect(others).toEqual({});
  });

  it.each([3, 5, 7])('changes leaders for 2(N−1) messages with N = %i, however many slots there are', (n) => {
    const run = led(n);
    sentFor(run, 20);
    const since = latest(run).index;
    say(run, 'elect S2');
    const { Prepare, Promise: promises, Heartbeat } = sent(run, since);
    expect([Prepare, promises]).toEqual([n - 1, n - 1]);
    expect(Heartbeat).toBe(n - 1);
  });

  it.each([3, 5, 7])('re-proposes only unchosen slots with N = %i', (n) => {
    const run = led(n);
    sentFor(run, 20);
    say(run, 'beat S1');
    for (const value of ['p', 'q', 'r']) say(run, `write ${value} to S1`);
    say(run, 'accept 21 from S1 with S2');
    say(run, 'accept 23 from S1 with S2');
    say(run, 'drop all');
    say(run, 'crash S1');
    const since = latest(run).index;
    say(run, 'elect S2');
    expect(sent(run, since).Accept).toBe(3 * (n - 1));
    expect(judge(run, 'slot 22 of S2 is NOOP')).toBe(true);
  });

  it('does phase 1 once, or by option once for every slot', () => {
    expect(sentFor(led(5), 6).Prepare).toBeUndefined();
    // The election has prepared the first slot.
    expect(sentFor(led(5, { phase1: 'every slot' }), 6)).toEqual({
      Prepare: 5 * 4,
      Promise: 5 * 4,
      Accept: 6 * 4,
      Accepted: 6 * 4,
    });
  });

  it('answers a client after 4 delays, or 6 with a phase 1 for its slot', () => {
    expect(delayOf({})).toBe(40);
    expect(delayOf({ phase1: 'every slot' })).toBe(60);
  });

  it('retransmits unanswered requests and updates lagging servers', () => {
    const run = led(3);
    say(run, 'write a to S1');
    say(run, 'drop all');
    expect(judge(run, 'slot 1 is not chosen')).toBe(true);
    say(run, 'rep S1 -> S2');
    expect(judge(run, 'S1 knows slot 1')).toBe(true);
    expect(judge(run, 'slot 1 of S3 is empty')).toBe(true);
    const since = latest(run).index;
    say(run, 'rep S1 -> S3');
    expect(judge(run, 'S3 knows slot 1')).toBe(true);
    expect(sent(run, since)).toMatchObject({ Learn: 1, Decided: 1 });
  });

  it('doubles the timeout after each failed election and resets it on success', () => {
    const run = begin({ nodes: { server: 3 }, held: false, timeouts: { S1: [100, 100, 100, 100] } });
    say(run, 'crash S2');
    say(run, 'crash S3');
    advance(run, 10_000);
    const fired = run.branch.moments.filter(
      ({ action }) => action?.kind === 'fire' && action.timer === 'election',
    );
    const waits = fired.map(({ world }) => Math.round(world.now)).slice(0, 4);
    expect(waits.map((time, i) => time - (waits[i - 1] ?? 0))).toEqual([100, 100, 200, 400]);
    say(run, 'restart S2');
    say(run, 'run until leaders are 1');
    expect(servers.at(latest(run).world, 'S1').state.patience).toBeLessThanOrEqual(8);
    const leader = latest(run).world.nodes.find(({ id }) => judge(run, `${id} is leader`) === true)!;
    expect(servers.at(latest(run).world, leader.id).state.patience).toBe(1);
  });

  it('does not retry immediately after a Nack', () => {
    const run = begin({ nodes: { server: 3 } });
    say(run, 'elect S3 with S2');
    say(run, 'drop all');
    const since = latest(run).index;
    say(run, 'elect S1 with S2');
    expect(judge(run, 'S1 is follower')).toBe(true);
    expect(judge(run, 'S2 refused S1', since)).toBe(true);
    expect(sent(run, since).Prepare).toBe(2);
    say(run, 'elect S1 with S2');
    expect(judge(run, 'leader of ballot 4 is S1')).toBe(true);
  });

  it('shows why an Accept for a chosen slot is ignored', () => {
    const run = led(5);
    for (const line of [
      'write a to S1',
      'elect S3 with S4 S5',
      'write b to S3',
      'accept 1 from S3 with S4 S5',
      'heartbeat S3',
      'deliver last Heartbeat S3->S2',
      'deliver Learn S2->S3',
      'deliver Decided S3->S2',
    ])
      say(run, line);
    const { world } = latest(run);
    say(run, 'deliver Accept S1->S2');
    const { index, message } = latest(run);
    expect(viewModel.comparison(message!, world, eventAt(run.branch, index))!.outcome).toEqual({
      text: 'b is already chosen',
      tone: 'bad',
    });
  });

  it('assigns each ballot number to exactly one server', () => {
    const servers = ['S1', 'S2', 'S3'];
    expect([0, 1, 2, 3, 4].map((ballot) => ballotAfter(ballot, 2, 3))).toEqual([2, 2, 5, 5, 5]);
    expect([1, 2, 3, 4, 5].map((ballot) => leaderOf(ballot, servers))).toEqual([
      'S1',
      'S2',
      'S3',
      'S1',
      'S2',
    ]);
  });

  it('brings replicas to identical states', () => {
    const run = startRun(multiPaxos, setupOf(multiPaxos, { nodes: { server: 5, client: 2 }, seed: 9 }));
    for (let n = 0; n < 60; n++) {
      advance(run, n * 70);
      for (const action of multiPaxos.requests(latest(run).world)) act(run, action);
    }
    advance(run, 60 * 70 + 2_000);
    const states = ['S1', 'S2', 'S3', 'S4', 'S5'].map((id) => servers.at(latest(run).world, id).state);
    expect(states[0]!.executed).toBeGreaterThan(50);
    expect(new Set(states.map(({ executed }) => executed)).size).toBe(1);
    expect(new Set(states.map(({ machine, sessions }) => fingerprintOf([machine, sessions]))).size).toBe(1);
    expect(latest(run).broken).toEqual([]);
  });

  it('explains an impossible action', () => {
    const run = led(3);
    const saying = (line: string) => () => say(run, line);
    expect(saying('write a to S2')).toThrow('S2 is not the leader');
    expect(saying('beat S3')).toThrow('S3 is not the leader');
    expect(saying('timeout S1')).toThrow('it has no election timer');
    expect(saying('accept 1 from S1 with S2')).toThrow('S1 has proposed nothing for slot 1');
    say(run, 'write a to S1');
    expect(saying('accept 2 from S1 with S2')).toThrow('nothing for slot 2, only for 1');
    say(run, 'accept 1 from S1 with S2');
    expect(saying('accept 1 from S1 with S3')).toThrow('already knows that slot 1 is chosen');
    expect(saying('ask S1 to write b at S2')).toThrow('S1 is not a client');
    say(run, 'crash S3');
    expect(saying('rep S1 -> S3')).toThrow('S3 is down');
  });

  it('reports the actual state when a claim is false', () => {
    const run = given(
      'follower promised 3 : 1:a@3! 2:b@3 4:d@3',
      'follower promised 3 : 1:a@3 2:b@3',
      'follower promised 3 : 1:a@3! 2:b@3 3:c@3 4:d@3',
    );
    const instead = [
      ['S1 is leader', 'S1 is a follower'],
      ['ballot of every node is 4', 'ballot of S1 is 3'],
      ['commands of S1 are a b c d', 'commands of S1 are a b - d'],
      ['slots of S1 are 3 3 3 3', 'slots of S1 are 3 3 - 3'],
      ['slot 3 of S1 is c', 'slot 3 of S1 is nothing'],
      ['slot 4 of S1 is empty', 'it holds d'],
      ['slot 3 is chosen', 'no value has a majority in one ballot'],
      ['c is chosen at slot 2', 'b is'],
      ['slot 2 is not chosen', 'b is chosen there'],
      ['S1 knows slot 4', 'S1 knows slots up to 1'],
      ['executed of S1 is 4', 'executed of S1 is 1'],
      ['leaders are 1', 'there is none'],
      ['S2 refused S1', 'S2 refused nobody'],
      ['Prepare messages were 2', 'there were 0'],
    ] as const;
    for (const [claim, truth] of instead) expect(judge(run, claim), claim).toBe(truth);
  });

  it('explains errors in a given state', () => {
    const run = begin({ nodes: { server: 3 } });
    const give = (text: string) => () => act(run, { kind: 'given', node: 'S1', text });
    expect(give('leader promised 3 :')).toThrow('use "elect"');
    expect(give('follower 1:a')).toThrow('state like this');
    expect(give('follower promised 3 : 1:a')).toThrow('"1:a" is not a slot');
    expect(give('follower promised 3 : 1:a@4')).toThrow(
      'slot 1 was accepted in ballot 4, but the promise is only 3',
    );
    expect(give('follower promised 3 : 1:a@3 1:b@2')).toThrow('given twice');
  });

  it('shows gaps, NOOPs, forced and known slots', () => {
    const run = given(
      'follower promised 1 : 1-134:n#@1! 135-140:n#@1',
      'follower promised 1 : 1-134:n#@1! 138-139:n#@1!',
      'follower promised 1 : 1-134:n#@1! 135:n#@1 140:n#@1',
    );
    say(run, 'crash S1');
    const cells = () => {
      const log = viewModel.log(servers.at(latest(run).world, 'S2'))!;
      return Array.from({ length: log.last - 133 }, (_, i) => {
        const cell = log.cell(134 + i);
        return cell && `${cell.text} ${cell.kind ?? 'plain'}${cell.known ? ' known' : ''}`;
      });
    };
    expect(cells()).toEqual([
      'n134 plain known',
      undefined,
      undefined,
      undefined,
      'n138 plain known',
      'n139 plain known',
    ]);
    say(run, 'elect S2 with S3');
    expect(viewModel.quorumProgress(latest(run).world)[0]!.verdict).toBe(
      'Must propose n135 in slot 135 (ballot 1) and n140 in slot 140 (ballot 1). No value was reported for slots 136 and 137.',
    );
    expect(cells()).toEqual([
      'n134 plain known',
      'n135 forced',
      'NOOP noop',
      'NOOP noop',
      'n138 plain known',
      'n139 plain known',
      'n140 forced',
    ]);
  });

  it('shows the deciding quorum before any server learns of it', () => {
    const run = led(3);
    const decided: string[] = [];
    const note = (line: string): void => {
      say(run, line);
      for (const quorum of viewModel.quorums(eventAt(run.branch, latest(run).index)!))
        decided.push(quorum.says);
    };
    ['write a to S1', 'deliver Accept S1->S3', 'deliver Accepted S3->S1', 'deliver Accept S1->S2'].forEach(
      note,
    );
    expect(decided).toEqual(['2 of 3 accepted slot 1, so it is chosen', '2 of 3 accepted: slot 1 is chosen']);
    say(run, 'timeout S2');
    note('deliver Prepare S2->S3');
    note('deliver Promise S3->S2');
    expect(decided.at(-1)).toBe('2 of 3 promised ballot 2: S2 leads');
  });

  it('shows a leader waiting for a command to fill a gap', () => {
    const { run } = openScenario(
      multiPaxos,
      scenarios.find(({ id }) => id === 'waiting')!,
    );
    const { world } = latest(run);
    expect(viewModel.nodeDisplay(servers.at(world, 'S2'), world).thought).toContain('slot 2');
    say(run, 'ask C1 to write A=1 at S2');
    say(run, 'run until executed of S2 is 3');
    expect(judge(run, 'commands of S2 are X=1 A=1 Z=3')).toBe(true);
  });

  it('completes every request once faults end, under mixed options', () => {
    for (let seed = 1; seed <= 12; seed++) {
      const run = roughRun(seed);
      act(run, { kind: 'network', loss: 0, duplication: 0 });
      advance(run, latest(run).world.now + 10_000);
      const { world, broken } = latest(run);
      const states = ['S1', 'S2', 'S3', 'S4', 'S5'].map((id) => servers.at(world, id).state);
      expect(broken, `seed ${seed}`).toEqual([]);
      expect(new Set(states.map(({ executed }) => executed)).size, `seed ${seed}`).toBe(1);
      expect(states[0]!.executed, `seed ${seed}`).toBe(states[0]!.log.length);
      for (const id of ['C1', 'C2']) {
        const { nextSeq, pending, queue } = nodeOf(world, id).state as ClientState;
        expect([pending, queue], `seed ${seed}`).toEqual([null, []]);
        expect(nextSeq, `seed ${seed}`).toBeGreaterThan(8);
      }
    }
  });
});
