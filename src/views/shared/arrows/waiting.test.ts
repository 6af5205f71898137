import { expect, it } from 'vitest';
import { hueOf } from '../drawing/epoch.ts';
import { type Footprint, overlaps } from './placement.ts';
import type { PlacedToken } from './token-face.ts';
import type { TokenShape } from './token-shape.ts';
import { invitedTokens, waitingTokens } from './waiting.ts';

const ACCEPTORS = ['A1', 'A2', 'A3', 'A4', 'A5'];
/** Paxos on a phone. */
const NODES = new Map<string, Footprint>([
  ...['P1', 'P2', 'P3'].map((id, i) => [id, { x: 50 + 128 * i, y: 60, width: 52, height: 52 }] as const),
  ...ACCEPTORS.map((id, i) => [id, { x: 44 + 75 * i, y: 204, width: 68, height: 98 }] as const),
]);
const nodes = [...NODES.values()];

let sent = 0;
const send = (from: string, to: string, label: string): TokenShape => ({
  ...{
    id: sent++,
    from,
    to,
    label,
    name: label,
    says: label,
    wording: { text: label },
    sentAt: 0,
    endsAt: 1,
  },
  ...{ lost: false, isDelayed: false, isForged: false },
  shape: 'request',
  hue: hueOf(1),
  path: [NODES.get(from)!, NODES.get(to)!],
  aim: NODES.get(to)!,
});
const broadcast = (label: string): readonly TokenShape[] => ACCEPTORS.map((to) => send('P1', to, label));
const wait = (tokens: readonly TokenShape[]): readonly PlacedToken[] =>
  waitingTokens(
    { tokens, trails: [], notes: [] },
    nodes,
    { frame: { width: 390, height: 368 }, taken: [...nodes] },
    12,
  );

it('puts two rounds of messages in line with their receivers, each with its name and its sender', () => {
  const placed = wait([...broadcast('prepare 4'), ...broadcast('accept 4 fox')]);
  expect(placed).toHaveLength(10);
  for (const { at, face, crowd } of placed) {
    expect(at.x).toBe(NODES.get(crowd[0]!.to)!.x);
    expect([face.lines.join(' '), face.address]).toEqual([crowd[0]!.label, 'from P1']);
  }
});

it('leaves the others where they are when one is delivered and answered', () => {
  const prepares = broadcast('prepare 4');
  const after = wait([...prepares.slice(0, 4), send('A5', 'P1', '✓ promise 4 · fox @ 2')]);
  expect(after.slice(0, 4)).toEqual(wait(prepares).slice(0, 4));
  expect(after[4]!.face.lines.join()).toContain('fox @ 2');
});

it.each([3, 4, 5])('gives each of %i promises its own token, with its report', (count) => {
  const promises = ACCEPTORS.slice(0, count).map((from) => send(from, 'P1', '✓ promise 4 · owl @ 1'));
  const placed = wait([...broadcast('prepare 4').slice(count), ...promises]);
  expect(placed).toHaveLength(5);
  for (const { face } of placed.slice(-count)) expect(face.lines.join()).toContain('owl @ 1');
});

it.each(ACCEPTORS)('puts an invited message to %s and its broadcast above their receivers', (to) => {
  const prepares = broadcast('prepare 4').map((token) => ({ ...token, isInvited: token.to === to }));
  const placed = invitedTokens(
    { tokens: [...prepares, send('A1', 'P2', 'nack')], trails: [], notes: [] },
    nodes,
    { frame: { width: 390, height: 368 }, taken: [...nodes] },
    12,
  );
  expect(placed.map(({ crowd, at }) => [crowd, at.x])).toEqual(
    prepares.map((one) => [[one], NODES.get(one.to)!.x]),
  );
});

it.each([1, 2, 3, 5, 12])(
  'gives each message of %i rounds exactly one token, which covers nothing',
  (rounds) => {
    const tokens = Array.from({ length: rounds }, (_, i) => [
      ...broadcast(`prepare ${i}`),
      ...ACCEPTORS.map((from) => send(from, 'P2', `promise ${i}`)),
    ]).flat();
    const placed = wait(tokens);
    expect(placed.flatMap(({ crowd }) => crowd).sort((a, b) => a.id - b.id)).toEqual(tokens);
    for (const one of placed) {
      const { at, face, crowd } = one;
      expect([...placed, ...nodes].filter((other) => overlaps({ ...at, ...face }, other))).toEqual([one]);
      expect(face.lines.join()).toContain(crowd.length > 1 ? String(crowd.length) : 'pr');
    }
  },
);

it('puts no token on the link of another that waits at the same node', () => {
  const ring = [
    [440, 150],
    [650, 350],
    [440, 550],
    [225, 350],
  ].map(([x, y]) => ({ x: x!, y: y!, width: 92, height: 92 }));
  const tokens = [0, 2, 3].map((i) => ({
    ...send(`S${i + 1}`, 'S2', 'VIEW-CHANGE 1'),
    path: [ring[i]!, ring[1]!],
    aim: ring[1]!,
  }));
  const placed = waitingTokens(
    { tokens, trails: [], notes: [] },
    ring,
    { frame: { width: 870, height: 600 }, taken: [...ring] },
    12,
  );
  expect(placed.toSorted((a, b) => a.at.y - b.at.y).map(({ crowd }) => crowd[0]!.from)).toEqual([
    'S1',
    'S4',
    'S3',
  ]);
});
