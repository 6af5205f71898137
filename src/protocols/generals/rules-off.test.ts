/** Edge cases of the generals: disabled rules, late messages and resets. */
import { describe, expect, it } from 'vitest';
import { randomWalk } from '../../simulator/drivers/random-walk.ts';
import { act, advance, latest, type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { perform } from '../../engine/perform.ts';
import { indexOf, type Message, messageId, nodeOf, type Options } from '../../engine/world.ts';
import { languageOf, claimContextOf } from '../../course/lesson/language/script.ts';
import { generals } from './generals.ts';
import type { GeneralsHistory } from './history.ts';
import { signed } from './signed.ts';
import { type Signed, type SignedOrder, type SignedState, withSignature } from './signed-state.ts';
import { winnerBy } from './orders.ts';
import type { Decider } from './interactive-consistency.ts';
import { answerOf, parseStrategy } from './strategies.ts';

interface Settings {
  readonly n: number;
  readonly options?: Options;
  readonly off?: readonly string[];
  readonly held?: boolean;
}

function start(protocol: Protocol, { n, options = {}, off = [], held = false }: Settings): Run {
  const run = startRun(
    protocol,
    setupOf(protocol, { nodes: { commander: 1, lieutenant: n - 1 }, options, held }),
  );
  for (const rule of off) act(run, { kind: 'switch', rule, on: false });
  return run;
}

const turn = (run: Run, node: string, way = 'honest') => act(run, { kind: 'turn', node, way });
const broken = (run: Run) => latest(run).broken.map(({ property }) => property);
const decisions = (run: Run) =>
  latest(run)
    .world.nodes.filter(({ kind }) => kind === 'lieutenant')
    .map(({ state }) => (state as Decider).decision);

/** Plays lines of the lesson language; those that begin with a question mark are claims. */
function play(protocol: Protocol, run: Run, ...lines: readonly string[]): void {
  const language = languageOf(protocol);
  const scope = { nodes: latest(run).world.setup.cluster.ids };
  for (const line of lines) {
    if (line.startsWith('? ')) {
      const claim = language.claim(line.slice(2), scope);
      expect(claim.ok && claim.test(claimContextOf(run, 0)), line).toBe(true);
      continue;
    }
    const action = language.action(line, scope);
    if (!action.ok) throw new Error(`${line}: ${action.message}`);
    action.play(run, latest(run).index);
  }
}

describe('Lemma 1', () => {
  it('does not apply to a late message', () => {
    const run = start(generals, { n: 4, held: true });
    play(generals, run, 'begin', 'next round', 'delay Order L2->L1 by 5s', 'finish');
    expect(decisions(run)).toEqual(['ATTACK', 'ATTACK', 'ATTACK']);
    expect(broken(run)).toEqual([]);
    play(generals, run, 'settle');
    expect(broken(run)).toEqual([]);
  });

  it('does not apply to a tampered message', () => {
    const run = start(generals, { n: 4, held: true });
    play(generals, run, 'begin', 'next round', 'tamper L2 -> L1 EAT', 'finish', '? L1 received EAT from L2');
    expect(broken(run)).toEqual([]);
    expect((latest(run).history as GeneralsHistory).unreliableSenders).toEqual(['L2']);
  });

  it.each(['GSW-RELAY', 'GSW-VOTE'])('holds for what is left of the algorithm without %s', (rule) => {
    for (const n of [3, 4, 7]) {
      const run = start(generals, { n, options: { m: 2 }, off: [rule] });
      advance(run, 1000);
      expect(new Set(decisions(run))).toEqual(new Set(['ATTACK']));
      expect(broken(run)).toEqual([]);
    }
  });

  it.each([
    ['GSW-RELAY', ['IC1']],
    ['GSW-VOTE', ['IC1']],
    ['GSW-TIE', ['IC1']],
    ['GSW-ABSENT', ['TERM', 'TREE']],
    ['GSW-SENDER', ['IC1', 'IC2', 'SUB-IC2']],
  ])('disabling %s violates only the expected properties', (off, allowed) => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 120; seed++) {
      const nodes = generals.searchClusters[seed % generals.searchClusters.length]!;
      const setup = setupOf(generals, { nodes, seed, options: { m: seed % 3 } });
      for (const { property } of randomWalk(generals, setup, seed, 200, { off: [off] }).broken)
        seen.add(property);
    }
    expect(allowed).toEqual(expect.arrayContaining([...seen]));
  });
});

describe('the table of received values', () => {
  it('has only the commander’s column without relaying', () => {
    const run = start(generals, { n: 4, off: ['GSW-RELAY'] });
    turn(run, 'C', 'tells L1 ATTACK, L2 RETREAT, L3 ATTACK');
    advance(run, 1000);
    const { columns, result, says } = generals.viewModel.received!(latest(run).world)!;
    expect(columns.map(({ node }) => node)).toEqual(['C']);
    expect(result).toBe('decision');
    expect(says).toBe(
      'The loyal lieutenants disagree: L1 decides ATTACK, L2 decides RETREAT and L3 decides ATTACK.',
    );
    for (const node of latest(run).world.nodes)
      expect(generals.viewModel.nodeDisplay(node, latest(run).world).badge).toBe('rounds over');
  });

  it('does not wait for a restarted lieutenant', () => {
    for (const protocol of [generals, signed]) {
      const run = start(protocol, { n: 4, held: true });
      play(protocol, run, 'begin', 'crash L3', 'next round', 'restart L3');
      const { world } = latest(run);
      expect(protocol.viewModel.nodeDisplay(nodeOf(world, 'L3'), world).thought).toBe(
        'I missed a round. I’ll stay silent.',
      );
      expect(protocol.viewModel.faultBound!(world)!.says).toMatch(/there is 1 faulty general\.$/);
      play(protocol, run, 'finish');
      expect(protocol.viewModel.received!(latest(run).world)!.says).toMatch(
        /^Both loyal lieutenants decide ATTACK/,
      );
      expect(protocol.adversary!.statements(latest(run).world, 'L3')).toEqual([]);
    }
  });

  it('shows a lieutenant as waiting when there is no default', () => {
    const run = start(generals, { n: 4, off: ['GSW-ABSENT'] });
    turn(run, 'C', 'tells L3 nothing');
    advance(run, 1000);
    const { world } = latest(run);
    expect(generals.viewModel.received!(world)!.says).toBe(
      'The rounds are over, but a lieutenant is still waiting.',
    );
    expect(generals.viewModel.nodeDisplay(nodeOf(world, 'L1'), world).thought).not.toMatch(/missed a round/);
    expect(broken(run)).toEqual(['TREE', 'TERM']);
  });

  it('claims no proof when signatures are not verified', () => {
    const run = start(signed, { n: 3, off: ['SSW-SEALS'] });
    turn(run, 'L2', 'says RETREAT');
    advance(run, 1000);
    expect(signed.viewModel.received!(latest(run).world)!.says).toBe(
      'The one loyal lieutenant decides RETREAT.',
    );
    const claim = languageOf(signed).claim('L1 can prove that C lies', { nodes: ['C', 'L1', 'L2'] });
    expect(claim.ok && claim.test(claimContextOf(run, 0))).toBe('it has seen ATTACK with that signature');
  });
});

describe('the fault bound', () => {
  it.each([generals, signed])('does not hold with a rule off ($title)', (protocol) => {
    const [rule] = Object.keys(protocol.switches);
    const { world } = latest(start(protocol, { n: 4, off: [rule!] }));
    expect(protocol.viewModel.faultBound!(world)).toEqual({
      holds: false,
      says: 'With a rule disabled, there is no guarantee.',
    });
  });
});

/** Protocol, n, m, disabled rule, traitors, and the property they can violate ('' if none). */
const plots = [
  ['generals', 4, 1, 'GSW-RELAY', ['C'], 'IC1'],
  ['generals', 4, 1, 'GSW-VOTE', ['C'], 'IC1'],
  ['generals', 4, 1, 'GSW-TIE', ['C'], 'IC1'],
  ['generals', 5, 1, 'GSW-TIE', ['C'], 'IC1'],
  ['generals', 7, 2, 'GSW-VOTE', ['C', 'L6'], 'IC1'],
  ['generals', 3, 1, 'GSW-TIE', ['C'], 'IC1'],
  ['generals', 3, 1, 'GSW-TIE', ['L2'], ''],
  ['signed', 3, 1, 'SSW-RELAY', ['C'], 'IC1'],
  ['signed', 3, 1, 'SSW-CHOICE', ['C'], 'IC1'],
  ['signed', 3, 1, 'SSW-CHOICE', ['L2'], ''],
  ['signed', 3, 1, 'SSW-SEALS', ['L2'], 'IC2'],
  ['signed', 4, 1, 'SSW-SEALS', ['L3'], 'IC2'],
] as const;

describe('the attack search with rules off', () => {
  it.each(plots)('%s, %i generals, m = %i, without %s: %j break "%s"', (id, n, m, rule, liars, breaks) => {
    const protocol = id === 'signed' ? signed : generals;
    const run = start(protocol, { n, options: { m }, off: [rule] });
    for (const node of liars) turn(run, node);
    const plot = protocol.adversary!.worst!(latest(run).world);
    expect(plot.breaks, plot.says).toBe(breaks !== '');
    for (const { node, way } of plot.ways) turn(run, node, way);
    advance(run, 1000);
    const found = broken(run).filter((id) => id === 'IC1' || id === 'IC2');
    if (breaks === '') expect(found).toEqual([]);
    else expect(found).toContain(breaks);
    // With the rule on, the same traitors have no attack within the bound.
    const sound = start(protocol, { n, options: { m } });
    for (const node of liars) turn(sound, node);
    if (n > 3 * m || protocol === signed)
      expect(protocol.adversary!.worst!(latest(sound).world).breaks).toBe(false);
  });

  it('finds nothing when lieutenants obey a loyal commander directly', () => {
    for (const [options, off] of [
      [{ m: 0 }, []],
      [{ m: 1 }, ['GSW-RELAY']],
      [{ m: 1 }, ['GSW-VOTE']],
    ] as const) {
      const run = start(generals, { n: 4, options, off });
      turn(run, 'L3');
      expect(generals.adversary!.worst!(latest(run).world)).toEqual({
        breaks: false,
        ways: [],
        says: 'Only the commander’s order counts here, so L3 cannot affect the result.',
      });
    }
  });

  it.each([
    ['GSW-ABSENT', generals, /Silence was not tried\.$/],
    ['GSW-SENDER', generals, /Impersonation was not tried\.$/],
    ['SSW-DEADLINE', signed, /Delaying an order was not tried\.$/],
  ] as const)('reports the attacks that it omits without %s', (rule, protocol, says) => {
    const run = start(protocol, { n: 4, off: [rule] });
    turn(run, 'C');
    expect(protocol.adversary!.worst!(latest(run).world).says).toMatch(says);
  });
});

describe('the strategy table', () => {
  it('is empty for lieutenants that do not relay', () => {
    for (const settings of [{ options: { m: 0 } }, { off: ['GSW-RELAY'] }]) {
      const run = start(generals, { n: 4, ...settings });
      turn(run, 'L3');
      turn(run, 'C');
      expect(generals.adversary!.statements(latest(run).world, 'L3')).toEqual([]);
      expect(generals.adversary!.statements(latest(run).world, 'C')).toHaveLength(3);
    }
  });

  it('leaves a flipped value unknown until the order is received', () => {
    const run = start(generals, { n: 4, held: true });
    turn(run, 'L3', 'flip');
    const says = () => generals.adversary!.statements(latest(run).world, 'L3').map(({ now }) => now);
    expect(says()).toEqual(['flipped', 'flipped']);
    play(generals, run, 'begin', 'settle');
    expect(says()).toEqual(['RETREAT', 'RETREAT']);
  });

  it.each(['says EAT', 'flip', 'silent', 'split ATTACK to L1 else NAP', 'random 5', 'honest'])(
    'for "%s" predicts the messages, and every cell can be edited and restored',
    (way) => {
      const run = start(generals, { n: 5, options: { m: 2 }, held: true });
      turn(run, 'L3', way);
      play(generals, run, 'begin', 'settle');
      const { adversary } = generals;
      const table = () => adversary!.statements(latest(run).world, 'L3');
      const before = table().map(({ now }) => now);
      for (const [i, { choices, now }] of table().entries()) {
        // 'flipped' is a placeholder and cannot be selected.
        if (now === 'flipped') continue;
        for (const word of [...choices, undefined]) {
          turn(run, 'L3', table()[i]!.instead(word));
          const wanted = word === 'truth' ? before[i] : word;
          if (word !== 'truth') expect(table()[i]!.now).toBe(wanted);
          expect(table().map((cell, j) => (j === i ? now : cell.now))).toEqual(before);
        }
        turn(run, 'L3', table()[i]!.instead(now));
      }
      expect(table().map(({ now }) => now)).toEqual(before);
      play(generals, run, 'next round');
      const said = new Map(
        latest(run)
          .world.inFlight.filter(({ from }) => from === 'L3')
          .map(({ to, body }) => [to, (body as unknown as { value: string }).value]),
      );
      // Round 2 relays only the commander's order.
      const known = ['L1', 'L2', 'L4'].map((_, i) => before[i]);
      expect(['L1', 'L2', 'L4'].map((to) => said.get(to))).toEqual(known);
    },
  );
});

describe('reserved words', () => {
  const run = start(generals, { n: 4 });
  const read = (text: string) => generals.adversary!.read(text, 'L3', latest(run).world.setup);

  it('are not orders', () => {
    expect(read('says nothing')).toBe('silent');
    expect(read('says truth')).toBe('honest');
    expect(() => read('split ATTACK to L1 else nothing')).toThrow('"nothing" is a reserved word');
    expect(() => read('flip truth EAT')).toThrow('"truth" is a reserved word');
  });
});

describe('random strategies and vote counting', () => {
  it('random lies depend on the seed and are reproducible', () => {
    const said = (seed: number) => {
      const { setup } = startRun(
        generals,
        setupOf(generals, { nodes: { commander: 1, lieutenant: 6 }, seed }),
      ).branch.moments[0]!.world;
      const lies = parseStrategy('random', 'C', setup);
      return setup.cluster.ids.slice(1).map((to) => answerOf(lies, { path: 'C', to, honest: 'HOLD', setup }));
    };
    expect(said(1)).toEqual(said(1));
    expect(said(1)).not.toEqual(said(2));
  });

  it('a tie has no winner', () => {
    const [strict, most] = [winnerBy({ majority: 'strict' }), winnerBy({ majority: 'plurality' })];
    expect([strict(['A', 'A', 'B']), most(['A', 'A', 'B', 'C', 'D'])]).toEqual(['A', 'A']);
    expect([strict(['A', 'A', 'B', 'B']), most(['A', 'A', 'B', 'B', 'C'])]).toEqual([undefined, undefined]);
    expect(strict(['A', 'A', 'B', 'C'])).toBe(undefined);
  });
});

describe('reset', () => {
  it.each([generals, signed])('clears crashes and keeps traitors ($title)', (protocol) => {
    const run = start(protocol, { n: 4, held: true });
    play(protocol, run, 'L3 turns traitor and is silent', 'order EAT', 'begin', 'crash L1', 'next round');
    play(protocol, run, 'restart L1', 'L2 turns traitor', 'L2 is loyal again', 'reset');
    const { faulty, unreliableSenders, sent, signed: seals } = latest(run).history as GeneralsHistory;
    expect([faulty, unreliableSenders, sent, seals]).toEqual([['L3'], [], [], []]);
    expect(latest(run).world.nodes.map(({ state }) => (state as Decider).hasMissedRounds)).toEqual(
      Array(4).fill(undefined),
    );
    play(
      protocol,
      run,
      '? the order is ATTACK',
      'finish',
      '? the loyal decide ATTACK',
      '? 7 messages were sent',
    );
    expect(broken(run)).toEqual([]);
  });
});

describe('a general that turns traitor mid-run', () => {
  it('counts as faulty from then on', () => {
    const run = start(generals, { n: 4, held: true });
    play(generals, run, 'begin', 'L3 turns traitor and says RETREAT', 'next round', 'L3 is loyal again');
    expect((latest(run).history as GeneralsHistory).faulty).toEqual(['L3']);
    play(generals, run, 'finish', '? the loyal decide ATTACK', '? L1 received RETREAT from L3');
    expect(broken(run)).toEqual([]);
  });

  it('does not alter messages already sent', () => {
    const run = start(generals, { n: 4, held: true });
    play(generals, run, 'begin', 'C turns traitor and says RETREAT', 'finish', '? the loyal decide ATTACK');
    expect((latest(run).history as GeneralsHistory).faulty).toEqual(['C']);
  });
});

describe('a forged message', () => {
  it.each([generals, signed])(
    'is counted with those of the round in which it is sent ($title)',
    (protocol) => {
      const run = start(protocol, { n: 4, held: true });
      play(protocol, run, 'C turns traitor', 'begin', 'forge EAT by C to L1', '? round 1 took 4 messages');
      play(protocol, run, 'finish', '? round 1 took 4 messages');
    },
  );
});

/** Delivers an order to L1 after round 2. Returns the rules that fire and L1's orders. */
function handed(from: string, order: SignedOrder) {
  const run = start(signed, { n: 4, options: { m: 2 }, held: true });
  play(signed, run, 'begin', 'settle', 'next round', 'settle');
  const { world } = latest(run);
  const id = messageId(indexOf(world.setup.cluster, from), 1, 900);
  const body: Signed = { type: 'Signed', ...order };
  const message: Message = { id, from, to: 'L1', body, sentAt: world.now, endsAt: world.now, lost: '' };
  const step = perform(signed, { ...world, inFlight: [message] }, { kind: 'deliver', message: id });
  const { orders } = nodeOf(step.world, 'L1').state as SignedState;
  return { rules: step.fired.map(({ rule }) => rule), orders };
}

const signedBy = (...signers: readonly string[]): SignedOrder =>
  signers.reduce<SignedOrder>(withSignature, { value: 'EAT', chain: [] });

describe('a signature chain', () => {
  it.each([
    ['signed last by somebody else', 'L3', signedBy('C', 'L2')],
    ['signed by its reader', 'L2', signedBy('C', 'L1', 'L2')],
    ['signed twice by the same', 'L2', signedBy('C', 'L2', 'L2')],
    ['not signed by the commander first', 'L2', signedBy('L3', 'L2')],
    [
      'with a seal cut out of another scroll',
      'L2',
      { value: 'EAT', chain: [...signedBy('C', 'L3').chain, signedBy('C', 'L2').chain[1]!] },
    ],
  ])('%s is rejected', (_, from, order) => {
    expect(handed(from, order)).toEqual({ rules: ['SM.2'], orders: ['ATTACK'] });
  });

  it('that two traitors could have produced is accepted', () => {
    expect(handed('L2', signedBy('C', 'L2'))).toEqual({ rules: ['SM.5'], orders: ['ATTACK', 'EAT'] });
  });
});

describe('a restarted general', () => {
  it.each([generals, signed])('keeps its state and does not start over ($title)', (protocol) => {
    const run = start(protocol, { n: 4, held: true });
    play(protocol, run, 'begin', 'settle', 'crash C', 'crash L1', 'restart C', 'restart L1');
    const { world } = latest(run);
    for (const id of ['C', 'L1']) {
      const { state, timers } = nodeOf(world, id);
      expect(state).toMatchObject({ round: 1, hasMissedRounds: true });
      expect(timers).toEqual({});
    }
    expect(protocol.viewModel.received!(world)!.rows[0]!.cells[0]!.value?.text).toBe('ATTACK');
  });
});

describe('signatures shared by traitors', () => {
  it('do not cause a full chain to be relayed, even if it arrives early', () => {
    const run = start(signed, { n: 4, held: true });
    play(signed, run, 'C turns traitor', 'L1 turns traitor', 'begin', 'forge EAT by L1 to L2', 'settle');
    play(signed, run, '? L2 holds ATTACK EAT', 'next round');
    const sent = latest(run).world.inFlight.filter(({ from }) => from === 'L2');
    expect(sent.map(({ body }) => (body as Signed).value)).toEqual(['ATTACK', 'ATTACK']);
  });

  it('exclude invalid ones that were accepted unverified', () => {
    const run = start(signed, { n: 4, options: { m: 2 }, off: ['SSW-SEALS'], held: true });
    play(
      signed,
      run,
      'L2 turns traitor and says RETREAT',
      'L3 turns traitor',
      'begin',
      'next round',
      'settle',
    );
    play(signed, run, '? L3 received RETREAT from L2');
    expect(() => play(signed, run, 'forge RETREAT via L2 by L3 to L1')).toThrow(
      /C is loyal and never signed/,
    );
  });
});

describe('a chain with more signatures than rounds', () => {
  it('is rejected', () => {
    const run = start(signed, { n: 4, options: { m: 0 }, held: true });
    play(signed, run, 'C turns traitor', 'L1 turns traitor', 'begin', 'forge EAT by L1 to L2', 'settle');
    play(signed, run, '? L2 discarded a message from L1', 'finish', '? L2 holds ATTACK', '? the loyal agree');
    expect(broken(run)).toEqual([]);
  });
});

describe('ten generals with three traitors', () => {
  it('agree after four rounds of random lies', () => {
    const run = start(generals, { n: 10, options: { m: 3 } });
    for (const node of ['C', 'L8', 'L9']) turn(run, node, 'random 3');
    advance(run, 2000);
    expect(broken(run)).toEqual([]);
    expect(new Set(decisions(run).slice(0, 7)).size).toBe(1);
    expect(latest(run).world.inFlight).toEqual([]);
  });
});
