import { describe, expect, it } from 'vitest';
import { setupOf } from '../simulator/drivers/setup.ts';
import { raft } from '../protocols/raft/raft.ts';
import type { Action } from './action.ts';
import type { Adversary } from './adversary.ts';
import { fingerprint } from './fingerprint.ts';
import { initialWorld, perform } from './perform.ts';
import type { Protocol } from './protocol.ts';
import { equivocatingAdversary } from './equivocation.ts';
import type { Body, Message, World } from './world.ts';

/** A Raft message that carries a term. */
interface Termed extends Body {
  readonly term: number;
}

/** Raft with two Byzantine strategies: `term 7` reports term 7 to all, and `hush S2` sends nothing to S2. */
const byzantineRaft: Protocol = {
  ...raft,
  adversary: {
    ways: () => [],
    read(text) {
      if (!/^(term \d+|hush S\d)$/.test(text)) throw new Error(`"${text}" is no way of lying`);
      return text;
    },
    say(way, body, _, to) {
      const [kind, what] = way.split(' ');
      if (kind === 'hush') return to === what ? undefined : body;
      return { ...body, term: Number(what) } as Termed;
    },
    tampering: {
      replacements: () => ['1', '9'],
      rewrite: ({ body }, text) => ({ ...body, term: Number(text) }) as Termed,
    },
    forgery: { example: '4', forge: (text) => ({ type: 'AppendEntries', term: Number(text) }) as Termed },
    statements: () => [],
    worst: () => ({ breaks: false, ways: [], says: '' }),
  } satisfies Adversary,
};

const start = (): World =>
  initialWorld(byzantineRaft, setupOf(byzantineRaft, { nodes: { server: 3 }, seed: 5, held: true }));
const after = (world: World, ...actions: readonly Action[]): World =>
  actions.reduce((now, action) => perform(byzantineRaft, now, action).world, world);
const campaign: Action = { kind: 'fire', node: 'S1', timer: 'election' };
const turn = (way: string): Action => ({ kind: 'turn', node: 'S1', way });
const terms = (world: World) => world.inFlight.map(({ to, body }) => [to, (body as Termed).term]);

describe('a Byzantine node', () => {
  it('sends altered messages and records the originals', () => {
    const world = after(start(), turn('term 7'), campaign);
    expect(terms(world).sort()).toEqual([
      ['S2', 7],
      ['S3', 7],
    ]);
    expect(world.inFlight.map(({ meant }) => (meant as Termed).term)).toEqual([1, 1]);
    // Its own state still follows the rules.
    expect((world.nodes[0]!.state as { currentTerm: number }).currentTerm).toBe(1);
  });

  it('can withhold a message from one node and send it unaltered to another', () => {
    const world = after(start(), turn('hush S2'), campaign);
    expect(terms(world)).toEqual([['S3', 1]]);
    expect(world.inFlight[0]).not.toHaveProperty('meant');
  });

  it('becomes correct again with an empty strategy', () => {
    const world = after(start(), turn('term 7'), turn(''), campaign);
    expect(world.byzantine).toEqual({});
    expect(terms(world).map(([, term]) => term)).toEqual([1, 1]);
  });

  it('can construct a message, which a correct node cannot', () => {
    const forge: Action = { kind: 'forge', node: 'S1', to: 'S3', text: '4' };
    expect(terms(after(start(), turn('term 7'), forge))).toEqual([['S3', 4]]);
    expect(() => after(start(), forge)).toThrow(
      'S1 is correct: only a Byzantine node can construct messages',
    );
    expect(() => after(start(), turn('term 7'), { kind: 'crash', node: 'S1' }, forge)).toThrow(
      'S1 has crashed',
    );
  });

  it('changes the fingerprint of the global state', () => {
    expect(fingerprint(after(start(), turn('term 7')))).not.toBe(fingerprint(start()));
    expect(fingerprint(after(start(), turn('term 7'), turn('')))).toBe(fingerprint(start()));
  });

  it('rejects unknown strategies', () => {
    expect(() => after(start(), turn('sing'))).toThrow('"sing" is no way of lying');
    expect(() => perform(raft, start(), turn('term 7'))).toThrow('"term 7" is not a Byzantine strategy');
    expect(() => perform(raft, start(), turn(''))).not.toThrow();
    expect(() => after(start(), { kind: 'turn', node: 'S9', way: 'term 7' })).toThrow('no node is called S9');
  });
});

describe('a tampered message', () => {
  it('keeps its original body when duplicated', () => {
    const lie = after(start(), turn('term 7'), campaign).inFlight[0]!;
    const doubled = after(start(), turn('term 7'), campaign, { kind: 'duplicate', message: lie.id });
    const copies = doubled.inFlight.filter(({ to }) => to === lie.to);
    expect(copies.map(({ meant }) => meant)).toEqual([lie.meant, lie.meant]);
  });

  it('keeps its id, timing and original body', () => {
    const world = after(start(), campaign);
    const [first] = world.inFlight;
    const tamper: Action = { kind: 'tamper', message: first!.id, text: '9' };
    const changed = after(world, tamper);
    expect(changed.inFlight[0]).toEqual({ ...first, body: { ...first!.body, term: 9 }, meant: first!.body });
    expect(changed.inFlight[1]).toBe(world.inFlight[1]);
    // A second change keeps the original body. Changing it back restores the message exactly.
    expect(after(changed, { ...tamper, text: '3' }).inFlight[0]!.meant).toBe(first!.body);
    expect(after(changed, { ...tamper, text: '1' }).inFlight[0]).toEqual(first);
  });
});

describe('the generic adversary', () => {
  const in3 = (...actions: readonly Action[]): World =>
    actions.reduce((now, action) => perform(raft, now, action).world, start());

  it('stays silent to all nodes or to some', () => {
    expect(in3(turn('says nothing'), campaign).inFlight).toEqual([]);
    expect(in3(turn('says nothing to S3'), campaign).inFlight.map(({ to }) => to)).toEqual(['S2']);
  });

  it.each([
    ['says nothing', 'stays silent'],
    ['says nothing to S3', 'stays silent to S3'],
    ['tells S2 and S3 another story', 'equivocates to S2 S3'],
    ['tells S3 another story, nothing to S2', 'equivocates to S3, stays silent to S2'],
    ['equivocates to S3 and stays silent to S2', 'equivocates to S3, stays silent to S2'],
  ])('reads "%s" as "%s"', (written, standard) => {
    expect(in3(turn(written)).byzantine.S1).toBe(standard);
    expect(in3(turn(standard), campaign)).toEqual(in3(turn(written), campaign));
  });

  it('keeps separate state for each audience when equivocating', () => {
    const world = in3(turn('tells S3 another story'), campaign);
    const [request] = world.inFlight.filter(({ to }) => to === 'S3');
    const asked = perform(raft, world, { kind: 'deliver', message: request!.id }).world;
    const [vote] = asked.inFlight.filter(({ from }) => from === 'S3');
    const told = perform(raft, asked, { kind: 'deliver', message: vote!.id }).world.nodes[0]!;
    expect(told.state).toMatchObject({ role: 'candidate' });
    expect(told.other).toMatchObject({ audience: ['S3'], state: { role: 'leader' } });
  });

  it('colludes by routing messages between second copies', () => {
    const also: Action = { kind: 'turn', node: 'S2', way: 'tells S3 another story' };
    const asked = in3(turn('tells S3 another story'), also, campaign);
    const toS2 = asked.inFlight.filter(({ to }) => to === 'S2');
    expect(toS2.map(({ covert }) => covert)).toEqual([undefined, true]);
    const votes = (heard: Message): readonly unknown[] => {
      const { state, other } = perform(raft, asked, { kind: 'deliver', message: heard.id }).world.nodes[1]!;
      return [state, other!.state].map((face) => (face as { votedFor: unknown }).votedFor);
    };
    expect(toS2.map(votes)).toEqual([
      ['S1', null],
      [null, 'S1'],
    ]);
  });

  it('resets both copies on a crash and drops the second when made correct', () => {
    const down = in3(turn('tells S3 another story'), campaign, { kind: 'crash', node: 'S1' }).nodes[0]!;
    expect(down.other!.state).toEqual(down.state);
    expect(in3(turn('tells S3 another story'), turn('')).nodes[0]).not.toHaveProperty('other');
  });

  it('offers a choice per receiver that yields a new strategy', () => {
    const { byzantine, nodes } = in3(turn('says nothing to S2'));
    expect([byzantine.S1, nodes[0]!.other]).toEqual(['stays silent to S2', undefined]);
    const rows = equivocatingAdversary.statements(in3(turn('says nothing to S2')), 'S1');
    expect(rows.map(({ to, now }) => [to, now])).toEqual([
      ['S2', undefined],
      ['S3', 'version 1'],
    ]);
    expect(rows[1]!.instead('version 2')).toBe('equivocates to S3, stays silent to S2');
    expect(rows[0]!.instead('version 1')).toBe('lies');
    expect(rows[1]!.instead(undefined)).toBe('stays silent');
  });
});
