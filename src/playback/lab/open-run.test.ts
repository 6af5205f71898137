/** Tests that a link opens or explains why not, without blocking the page. */
import { describe, expect, it } from 'vitest';
import { atOnce, YIELD_INTERVAL, MOST_MOMENTS, type Replay } from '../../simulator/drivers/replay.ts';
import { latest } from '../../simulator/drivers/run.ts';
import { allProtocols } from '../../protocols/index.ts';
import { opening, openingPlayer, openRun } from './open-run.ts';
import { writeScenarioActions } from '../../simulator/drivers/scenario-actions.ts';
import { fingerprint } from '../../engine/fingerprint.ts';
import { pack, unpack } from '../links/short-link.ts';

const protocols = await allProtocols();

const params = (protocol: string, scenario: string, options = '', userActions = '') => ({
  protocol,
  scenario,
  seed: undefined,
  options,
  userActions,
});

describe('a link with invalid options', () => {
  it.each([
    ['raft', 'five', 'server:0', 'Raft needs 1 to 9 servers and 0 to 9 clients'],
    ['raft', 'five', 'server:1e9', 'Raft needs 1 to 9 servers and 0 to 9 clients'],
    ['raft', 'five', 'server:many', '"many" is not a number of nodes'],
    ['generals', 'four', 'commander:9', 'Byzantine generals needs 1 commander and 2 to 9 lieutenants'],
    [
      'two-phase-commit',
      '',
      'coordinator:0,participant:0',
      'Two-phase commit needs 1 coordinator and 2 to 7 participants',
    ],
    ['shuttle', '', 'box:9', 'Space Shuttle computers needs 1 box and 2 to 9 computers'],
    [
      'paxos',
      'three',
      'acceptor:0',
      'Paxos needs 1 to 9 proposers, 1 to 9 acceptors and 0 to 9 learners, or 1 to 9 servers',
    ],
    [
      'raft',
      'figure-7',
      'voters:5',
      '“Initial members” was not changed, because the scenario “Log inconsistencies (Figure 7)”',
    ],
  ])('%s/%s with %s opens with defaults and a warning', (id, scenario, options, why) => {
    const { run, warnings } = openRun(protocols[id]!, params(id, scenario, options));
    expect(warnings.join(' ')).toContain(why);
    expect(latest(run).world.setup).toEqual(
      latest(openRun(protocols[id]!, params(id, scenario)).run).world.setup,
    );
  });

  it('never results from a protocol’s own cluster sizes', () => {
    for (const [id, protocol] of Object.entries(protocols)) {
      const none = Object.fromEntries(Object.keys(protocol.kinds).map((kind) => [kind, 0]));
      for (const nodes of [
        ...protocol.searchClusters,
        ...protocol.scenarios.map((scenario) => scenario.nodes),
      ]) {
        const options = Object.entries({ ...none, ...nodes }).map(([kind, count]) => `${kind}:${count}`);
        expect(openRun(protocol, params(id, '', options.join(','))).warnings, options.join()).toEqual([]);
      }
    }
  });
});

it('a lab rewinds to the end of its script, then to the start', () => {
  const opened = atOnce(openingPlayer(protocols.pbft!, { ...params('pbft', 'four'), at: 60 }));
  const { player, start } = opened;
  player.toStart();
  expect(player.moment()).toMatchObject({ index: start });
  expect(player.moment().world.inFlight).not.toEqual([]);
  player.toStart();
  expect(player.moment().index).toBe(0);
});

describe('a link to a long run', () => {
  /** The most moments between two yields, and the total. */
  function paces(replay: Replay<unknown>): { readonly most: number; readonly all: number } {
    let [most, all] = [0, 0];
    for (let step = replay.next(); !step.done; step = replay.next()) {
      most = Math.max(most, step.value - all);
      all = step.value;
    }
    return { most, all };
  }
  const raft = protocols.raft!;
  const far = params('raft', 'three');

  it('yields regularly, and terminates', { tags: 'slow' }, () => {
    expect(paces(openingPlayer(raft, { ...far, at: 1e9 }))).toEqual({
      most: YIELD_INTERVAL,
      all: MOST_MOMENTS,
    });
  });

  it('yields around user actions too', () => {
    // Actions exactly at the yield points.
    const userActions = Array.from({ length: 20 }, (_, i) => `${(i + 1) * YIELD_INTERVAL - 1}.0.heal`).join(
      '~',
    );
    expect(paces(opening(raft, { ...far, userActions }))).toEqual({
      most: YIELD_INTERVAL,
      all: 20 * YIELD_INTERVAL,
    });
  });

  it('can be stopped and returns the partial run', () => {
    const replay = openingPlayer(raft, { ...far, at: MOST_MOMENTS });
    replay.next();
    const step = replay.next(true);
    if (!step.done) throw new Error('it goes on');
    expect(step.value.player.moment().index).toBe(YIELD_INTERVAL);
    expect(step.value.warnings.join()).toContain(`it was stopped at event ${YIELD_INTERVAL}`);
  });
});

it.each([
  ['figure-7', '', 3],
  ['three', 'lab.state:3/3_3_4/3_3_5', 0],
  ['three', 'lab.state:3/3_3_4/3_3_5', 20],
])('a link keeps a branch within the script of %s %s at moment %i', (scenario, options, index) => {
  const open = (actions = '', at?: number) =>
    atOnce(openingPlayer(protocols.raft!, { ...params('raft', scenario, options, actions), at }));
  const { player, start } = open();
  expect(index).toBeLessThan(start);
  player.seekIndex(index);
  player.act({ kind: 'crash', node: 'S2' });
  player.stepEvent(1);
  const actions = writeScenarioActions(player.run().branch, start);
  const again = open(actions, player.moment().index);
  expect(fingerprint(again.player.moment().world)).toBe(fingerprint(player.moment().world));
  expect(writeScenarioActions(again.player.run().branch, again.start)).toBe(actions);
  expect(unpack(pack(`#/lab?do=${actions}`).slice(4))).toEqual({ ok: true, hash: `#/lab?do=${actions}` });
  for (const one of [player, again.player]) one.close();
});
