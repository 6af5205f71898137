/** The adversary of the Byzantine fault-tolerant protocols: what it can send, what it cannot, and that random runs use it. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { playLines, runOf, scenesOf } from '../../tools/testing/scenes.ts';
import { mixedOptions } from '../features/checker/logic/models.ts';
import { faultRatesOf, randomWalk } from '../simulator/drivers/random-walk.ts';
import { replay } from '../simulator/drivers/replay.ts';
import { act, latest, type Run, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { forgeries, mutations } from '../engine/enabled.ts';
import { fingerprint, fingerprintOf } from '../engine/fingerprint.ts';
import { perform } from '../engine/perform.ts';
import type { Protocol } from '../engine/protocol.ts';
import type { World } from '../engine/world.ts';
import { eventAt } from '../simulator/timeline/timeline.ts';
import { readUserActions, userActionsOf, writeUserActions } from '../simulator/timeline/user-actions.ts';
import { narrate } from '../views/narration/narration.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

function play(id: string, lines: readonly string[], options = {}): Run {
  const protocol = protocols[id]!;
  const run = startRun(
    protocol,
    setupOf(protocol, { nodes: protocol.searchClusters[0]!, held: true, options }),
  );
  playLines(run, lines);
  return run;
}

function walk(protocol: Protocol, seed: number, off: readonly string[] = []): Run {
  const setup = setupOf(protocol, {
    nodes: protocol.searchClusters[0]!,
    seed,
    options: mixedOptions(protocol, seed),
  });
  const run = startRun(protocol, setup);
  for (const action of randomWalk(protocol, setup, seed, 150, { off, faultRates: faultRatesOf(seed) })
    .actions)
    act(run, action, 'user', latest(run).world.now + 1);
  return run;
}

describe.each(['pbft', 'tangaroa', 'leaderless', 'byzantine-paxos'])('%s', (id) => {
  const protocol = protocols[id]!;
  const types = Object.keys(protocol.adversary!.forgery!.syntax!);
  const allSyntax = { ...protocol.adversary!.forgery!.syntax, ...protocol.adversary!.forgery!.clientSyntax };
  const walks = Array.from({ length: 30 }, (_, i) => walk(protocol, i + 1));
  const moments = [...walks, ...scenesOf(protocol).map((scene) => runOf(scene))].flatMap(
    ({ branch }) => branch.moments,
  );

  it('can construct every message type that servers send', () => {
    const sent = moments.flatMap(({ world }) => world.inFlight.filter(({ from }) => from.startsWith('S')));
    expect(new Set(sent.map(({ body }) => body.type))).toEqual(new Set(types));
  });

  it('documents the syntax of every message', () => {
    const manual = readFileSync('docs/reference/byzantine.md', 'utf8');
    for (const syntax of Object.values(allSyntax)) expect(manual).toContain(`\`${syntax}\``);
  });

  it('can send and deliver every message and mutation that it suggests', { tags: 'slow' }, () => {
    const tried = new Set<string>();
    const tryAll = (world: World, node: string): void => {
      for (const { text, type, to, body, signed } of forgeries(protocol, world, node)) {
        const sent = perform(protocol, world, { kind: 'forge', node, to: to[0]!, text }).world;
        const message = sent.inFlight.find((one) => !world.inFlight.includes(one))!;
        expect([fingerprintOf(message.body), message.signed ?? false], text).toEqual([
          fingerprintOf(body),
          signed,
        ]);
        perform(protocol, sent, { kind: 'deliver', message: message.id });
        tried.add(type);
      }
      for (const action of world.inFlight.flatMap((one) => mutations(protocol, world, one)))
        perform(protocol, world, action);
    };
    for (const { world } of moments.filter((_, i) => i % 37 === 0))
      for (const node of Object.keys(world.byzantine)) tryAll(world, node);
    expect(tried).toEqual(new Set(Object.keys(allSyntax)));
  });

  it('meets every kind of fault and every type of forgery in random runs', () => {
    const actions = walks.flatMap(({ branch }) => userActionsOf(branch).map(({ action }) => action));
    const used = new Set(
      actions.map((action) => (action.kind === 'forge' ? action.text.split(' ')[0] : action.kind)),
    );
    const wanted = [
      'turn',
      'tamper',
      'crash',
      'restart',
      'drop',
      'duplicate',
      'cut',
      ...Object.keys(allSyntax),
    ];
    expect(wanted.filter((one) => !used.has(one))).toEqual([]);
  });

  it('draws every completed quorum as a success', () => {
    const quorums = walks.flatMap(({ branch }) =>
      branch.moments.slice(1).flatMap((_, i) => protocol.viewModel.quorums(eventAt(branch, i + 1)!)),
    );
    expect(new Set(quorums.map(({ decides }) => decides))).toEqual(new Set([true]));
  });

  it('reaches each of its coverage goals, and none at the start', () => {
    for (const { says, test } of Object.values(protocol.sometimes))
      expect(
        moments.findIndex(({ world, history }) => test(world, history)),
        says,
      ).toBeGreaterThan(0);
  });

  it('narrates every step in full, whichever rule is off', () => {
    const weakened = Object.keys(protocol.switches).map((off, i) => walk(protocol, i + 1, [off]));
    for (const { branch } of [...walks, ...weakened])
      for (let i = 1; i < branch.moments.length; i++)
        expect(narrate(protocol, eventAt(branch, i)!).happened).not.toMatch(
          /undefined|NaN|(?<!the )null|\[object/,
        );
  });
});

const FAULTY = ['S2 turns traitor and says nothing'];

it.each([
  ['pbft', 'NewView 1 with (ViewChange 1 from S2 S3 S4)', 'S2 cannot forge the signature of S3'],
  ['pbft', 'ViewChange 1 with (Prepare null at 1 from S2 S4)', 'S2 cannot forge the signature of S4'],
  ['pbft', 'NewView 1 with (ViewChange 1 with (Checkpoint at 4 from S1) from S2)', 'signature of S1'],
  ['pbft', 'PrePrepare X=7 at 1', 'S2 cannot forge a client’s signature on "X=7"'],
  ['pbft', 'ClientRequest X=7', 'not a message that a server can sign'],
  ['pbft', 'NewVeiw 1', 'did you mean "NewView"?'],
  ['pbft', 'Commit X=1', 'write Commit REQUEST at N [in view V]'],
  ['pbft', 'NewView 1 with (ViewChange 1 from S2', 'a closing parenthesis is missing'],
  ['pbft', 'NewView 1 with ViewChange 1', 'put each quoted message in parentheses'],
  ['pbft', 'NewView 1 with (ViewChange 1)', 'write (ViewChange 1 from S2)'],
  ['pbft', 'NewView 1 with (ViewChange 1 from C1)', '"C1" is not a server'],
  ['pbft', 'NewView 1 with (Checkpoint at 1 from S2)', 'Checkpoint cannot be quoted here'],
  ['pbft', 'ViewChange 1 with (Prepare null at 1000000000 from S2)', 'use at most 9999'],
  ['pbft', 'ClientReply 999', 'S3 is not a client'],
  ['tangaroa', 'AppendEntries in term 1 with (Vote for S2 in term 1 from S2 S3 S4)', 'signature of S3'],
  ['tangaroa', 'AppendEntries X=7', 'cannot forge a client’s signature'],
  ['tangaroa', 'Stored after 3 of S1', 'the log of S1 ends at index 0'],
  ['leaderless', 'Passed (Proposal Z from S1)', 'signature of S1'],
  ['leaderless', 'Passed (Proposal Z from S2 S2)', 'has one signer'],
  ['byzantine-paxos', 'Proposal Z with (Report voted Z@0 from S1)', 'signature of S1'],
  ['byzantine-paxos', 'Decided (Vote Z from S2 S3 S4)', 'signature of S3'],
])('%s refuses to send %s', (id, text, error) => {
  expect(() => play(id, [...FAULTY, `forge ${text} by S2 to S3`])).toThrow(error);
});

it.each([
  ['Prepare null at 1', 'not a message that a client can sign'],
  ['ClientRequest X=1 with timestamp 0', 'timestamps start at 1'],
  ['Read X=1', 'is not read-only'],
])('a Byzantine PBFT client cannot send %s', (text, error) => {
  expect(() => play('pbft', ['C2 turns traitor and lies', `forge ${text} by C2 to S3`])).toThrow(error);
});

it('refuses to change any message from a correct node', () => {
  expect(() =>
    play('tangaroa', [...FAULTY, 'timeout S1', 'S1 says a long log in its RequestVote to S3']),
  ).toThrow('S1 has signed it');
});

it('refuses a signature that a correct node has never sent', () => {
  const forge = 'forge AppendEntries with (Vote for S1 in term 1 from S1) by S2 to S3';
  expect(() => play('tangaroa', [...FAULTY, 'timeout S1', forge])).toThrow('signature of S1');
});

it('refuses to order a request that was signed as read-only', () => {
  expect(() =>
    play('pbft', [...FAULTY, 'submit X? to C1', 'forge Relay X? by S2 to S1'], { reads: 'at once' }),
  ).toThrow('client’s signature');
});

it('rewrites a message in flight in the same notation, under the same limits', () => {
  const run = play('pbft', [
    'S1 turns traitor and lies',
    'submit X=1 to C1',
    'S1 hears ClientRequest from C1',
    'fire patience of S1',
    'S1 says ViewChange 7 in its ViewChange to S2',
  ]);
  expect(latest(run).world.inFlight.find(({ meant }) => meant)).toMatchObject({
    to: 'S2',
    body: { view: 7 },
  });
  expect(() =>
    playLines(run, ['S1 says ViewChange 1 with (Prepare X=1 at 1 from S3) in its ViewChange to S2']),
  ).toThrow('signature of S3');
});

it('lets Byzantine nodes sign for each other, and replays long forgeries from a link', () => {
  const run = play('pbft', [
    ...FAULTY,
    'S1 turns traitor and lies',
    'S4 turns traitor and lies',
    'submit X=1 to C1',
    'submit X=1 to C2',
  ]);
  const text =
    'NewView 1 with (ViewChange 1 from S1 S4) (ViewChange 1 with (Prepare C2:1 at 2 in view 0 from S2 S4) from S2)';
  act(run, { kind: 'forge', node: 'S2', to: 'S3', text });
  const { setup } = latest(run).world;
  const again = startRun(run.protocol, setup);
  expect(
    replay(again, readUserActions(setup.cluster, writeUserActions(setup.cluster, userActionsOf(run.branch)))),
  ).toBeUndefined();
  expect(fingerprint(latest(again).world)).toBe(fingerprint(latest(run).world));
  playLines(again, ['S3 hears NewView from S2', '? prePrepared of S3 is 1 nothing · 2 X=1']);
});
