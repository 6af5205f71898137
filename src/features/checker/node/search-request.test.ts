import { expect, it } from 'vitest';
import { DEFAULT_BOUNDS } from '../logic/exhaustive/bounds.ts';
import { PROGRESS } from '../logic/search-types.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { guides as raftGuides } from '../../../protocols/raft/search-guides.ts';
import type { Arguments } from '../../../node/command.ts';
import { guidesFor, searchOf } from './search-request.ts';

function argumentsOf(flags: Readonly<Record<string, string>>): Arguments {
  const all = (name: string) => (name in flags ? [flags[name]!] : []);
  return { positionals: [], all, has: (name) => name in flags, last: (name) => flags[name] };
}
const searchWith = (flags: Readonly<Record<string, string>>, off: readonly string[] = []) =>
  searchOf(raft, off, argumentsOf(flags));
it('searches every cluster in both ways unless the flags say otherwise', () => {
  expect(searchWith({})).toMatchObject({
    search: 'both',
    elsewhere: true,
    bounds: DEFAULT_BOUNDS,
    seed: 1,
    seconds: 20,
    faults: [],
    punctual: false,
    unreduced: false,
  });
  for (const search of ['random', 'exhaustive']) expect(searchWith({ search }).search).toBe(search);
  expect(searchWith({ nodes: '5', seed: '0', seek: 'a' })).toMatchObject({
    elsewhere: false,
    seed: 0,
    seek: ['a'],
  });
  expect(searchWith({ at: 'S2' }, [Object.keys(raft.switches)[0]!])).toMatchObject({
    offAt: 'S2',
    elsewhere: false,
  });
  expect(searchWith({ 'partial-partition': '' }).seek).toContain(PROGRESS);
});

it('caps the budgets but not the other bounds', () => {
  expect(searchWith({ crashes: '99', depth: '99', losses: '0', adminCommands: '2' }).bounds).toMatchObject({
    crashes: 15,
    depth: 99,
    losses: 0,
    adminCommands: 2,
  });
});

it.each([
  [{ search: 'deep' }, '--search must be'],
  [{ at: 'S1' }, 'needs --off'],
  [{ faults: 'flood' }, 'not "flood"'],
  [{ scenario: 'x' }, 'no scenario "x"; use one of'],
])('rejects %j', (flags, message) => {
  expect(() => searchWith(flags)).toThrow(message);
});

it('uses a guide only for its own switch and number of nodes', async () => {
  const guide = raftGuides[0]!;
  const isUsed = async (flags: Readonly<Record<string, string>>, off = [guide.off]) =>
    (await guidesFor(raft, off, argumentsOf(flags))).usable.includes(guide);
  const [fitting, other] = [0, 1].map((more) => ({ nodes: String(guide.nodes.server! + more) }));
  expect([await isUsed({}), await isUsed(fitting!)]).toEqual([true, true]);
  expect([
    await isUsed(other!),
    await isUsed({ clients: '1' }),
    await isUsed({ 'no-guides': '' }),
    await isUsed({}, []),
  ]).toEqual([false, false, false, false]);
});
