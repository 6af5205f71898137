/** Every property can be violated: by a scene, or else by a bug that is planted in the protocol's rules. */
import { describe, expect, it } from 'vitest';
import { runOf, scenesOf } from '../../tools/testing/scenes.ts';
import { type Effect, set } from '../engine/effect.ts';
import type { Protocol } from '../engine/protocol.ts';
import type { Context } from '../engine/rule.ts';
import type { Body } from '../engine/world.ts';
import { allProtocols } from './index.ts';
import type { ServerState } from './raft/state.ts';

/** Changes the effects of a rule. */
type Bug = (plan: readonly Effect[], c: Context<unknown, Body>, rule: string) => readonly Effect[];
type Fields = Record<string, unknown>;

const onWrite =
  (field: string, change: (value: unknown) => Fields): Bug =>
  (plan) =>
    plan.map((effect) =>
      effect.do === 'set' && field in effect.patch
        ? set({ ...effect.patch, ...change((effect.patch as Fields)[field]) })
        : effect,
    );

const onSend =
  (type: string, change: (body: Fields) => Fields): Bug =>
  (plan) =>
    plan.map((effect) =>
      'body' in effect && effect.body.type === type
        ? { ...effect, body: { ...effect.body, ...change({ ...effect.body }) } }
        : effect,
    );

const afterRule =
  <S>(id: string, change: (self: S) => Partial<S>): Bug =>
  (plan, c, rule) =>
    rule === id ? [...plan, set(change(c.self as S))] : plan;

const decidesAtRandom = onWrite('decisions', () => ({ decisions: ['99'] }));
const stopsUndecided = onWrite('decisions', () => ({ decisions: [], hasHalted: true }));
const decidesAgain: Bug = (plan, c) => {
  const { decisions } = c.self as { decisions: string[] };
  return decisions.length === 1 ? [...plan, set({ decisions: [...decisions, '99'] })] : plan;
};
const consensusBugs = {
  VALID: decidesAtRandom,
  UNANIMITY: decidesAtRandom,
  ONCE: decidesAgain,
  TERM: stopsUndecided,
};
const garblesRequests = onSend('ClientRequest', () => ({ command: 'Z=99' }));
const garblesEntries = onSend('Accept', ({ entry }) => ({
  entry: { ...(entry as Fields), command: 'Z=99' },
}));
const executesTwice: Bug = (plan) => [
  ...plan,
  ...plan.filter((effect) => effect.do === 'note' && effect.note.what === 'executed'),
];

const bugs: Record<string, Record<string, Bug>> = {
  raft: {
    I2: afterRule<ServerState>('SRV.L3a', ({ log }) => ({ log: log.cut(log.base) })),
    I7: afterRule<ServerState>('AE.6', () => ({ currentTerm: 0 })),
    I8: afterRule<ServerState>('SRV.C1', () => ({ commitIndex: 0, lastApplied: 0 })),
    I15: onWrite('snapshot', (snapshot) => ({ snapshot: { ...(snapshot as Fields), machine: {} } })),
  },
  paxos: { X2: onSend('Accept', () => ({ v: 'unicorn' })) },
  'multi-paxos': { X2: garblesEntries, X4: garblesEntries },
  vr: { ASKED: garblesRequests },
  pbft: { ASKED: garblesRequests },
  tangaroa: { ONCE: executesTwice },
  tickets: { ONCE: executesTwice },
  leader: { ...consensusBugs, TERM: afterRule('LC.2', () => ({ hasHalted: true })) },
  'ben-or': consensusBugs,
  broadcast: { INTEGRITY: afterRule('B.3', () => ({ news: 'a rumour' })) },
  generals: { RELAY: onSend('Order', ({ value }) => ({ value: value === 'ATTACK' ? 'RETREAT' : 'ATTACK' })) },
  signed: { TERM: onWrite('decision', () => ({ decision: null })) },
};

const mapValues = <T>(table: Readonly<Record<string, T>>, change: (value: T, key: string) => T) =>
  Object.fromEntries(Object.entries(table).map(([key, value]) => [key, change(value, key)]));

const withBug = (protocol: Protocol, bug: Bug): Protocol => ({
  ...protocol,
  kinds: mapValues(protocol.kinds, (kind) => ({
    ...kind,
    rules: mapValues(kind.rules, (rule, id) => ({ ...rule, then: (c) => bug(rule.then(c), c, id) })),
  })),
});

describe.each(Object.entries(await allProtocols()))('%s', (id, protocol) => {
  const scenes = scenesOf(protocol);

  it.each(Object.keys(protocol.properties))('%s can be violated', (property) => {
    const bug = bugs[id]?.[property];
    const faulty = bug && withBug(protocol, bug);
    const runs = faulty
      ? scenes.map((scene) => () => runOf({ ...scene, protocol: faulty }, true))
      : scenes.filter(({ breaks }) => breaks.includes(property)).map((scene) => () => runOf(scene));
    const isViolated = runs.some((run) =>
      run().branch.moments.some(({ broken }) => broken.some((one) => one.property === property)),
    );
    expect(isViolated, `add a scene with "breaks: [${property}]", or plant a bug in this file`).toBe(true);
  });
});
