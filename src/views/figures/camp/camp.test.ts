import { describe, expect, it } from 'vitest';
import type { ViewModel } from '../../../engine/view-model.ts';
import { createCluster, type Message, messageId, type World } from '../../../engine/world.ts';
import { distance, distanceToSegment } from '../../shared/drawing/geometry.ts';
import { emptyWorld } from '../../../../tools/testing/empty-world.ts';
import { boxAt, depth, touch } from './box.ts';
import { chipsOf, generalOf } from './general-shape.ts';
import { campLayout } from './layout.ts';
import { keyframesOn } from './Messenger.tsx';
import { obstaclesOf } from './general-place.ts';
import { RUNNER, pathsOf } from './road.ts';
import { campDisplay } from './display.ts';

const namesOf = (n: number): readonly string[] =>
  Array.from({ length: n }, (_, i) => (i === 0 ? 'C' : `L${i}`));

interface Told {
  readonly type: string;
  readonly path: readonly string[];
}

const word = (text: string) => ({ text, tone: text === 'EAT' ? 'ok' : 'bad' }) as const;

const viewModel: ViewModel = {
  scenery: 'camp',
  nodeDisplay: (node, world) => ({
    role: node.kind,
    mark: world.byzantine[node.id] === undefined ? 'none' : 'mask',
    timer: 'round',
    badge: 'round 2 of 2',
    received: [word('ATTACK'), word('EAT')],
    thought: 'Who lies?',
    decision: word('EAT'),
  }),
  messageDisplay: (message) => {
    const { type, path } = message.body as Told;
    return {
      label: type,
      glyph: type.charAt(0),
      shape: 'request',
      tone: 'bad',
      value: word(type),
      route: path,
      ...(message.meant && { original: word(message.meant.type) }),
      says: `${message.from} to ${message.to}: ${type}.`,
    };
  },
  log: () => undefined,
  pointers: () => [],
  fields: () => [],
  machine: () => [],
  quorums: () => [],
  faultBound: () => ({ holds: false, says: '3 generals bear no traitor: there is 1.' }),
};

function worldOf(n: number, change: Partial<World> = {}): World {
  const cluster = createCluster(namesOf(n).map((id) => [id, id === 'C' ? 'commander' : 'lieutenant']));
  const timers = { round: { startedAt: 5, dueAt: 90 } };
  return emptyWorld(cluster, () => ({ timers }), { now: 20, ...change });
}

function messageFrom(from: string, to: string, type: string, meant?: string, nth = 0): Message<Told> {
  const at = (id: string) => (id === 'C' ? 0 : Number(id.slice(1)));
  const path = from === 'C' ? ['C'] : ['C', from];
  return {
    id: messageId(at(from), at(to), nth),
    from,
    to,
    body: { type, path },
    sentAt: 10,
    endsAt: 30,
    lost: '',
    ...(meant !== undefined && { meant: { type: meant, path } }),
  };
}

const roomy = campLayout(860, 388, namesOf(4), false);

describe('the camp', () => {
  for (const [width, height] of [
    [860, 388],
    [860, 258],
    [1440, 700],
    [600, 288],
    [390, 314],
  ] as const) {
    for (const n of [3, 4, 5, 6, 7, 8, 9, 10]) {
      it(`fits ${n} generals in ${width} × ${height} without overlap`, () => {
        const { plots } = campLayout(width, height, namesOf(n), width === 600);
        expect(plots).toHaveLength(n);
        const boxes = plots.map(({ sprite, name, head }) => [sprite, name, head]);
        for (const [i, mine] of boxes.entries()) {
          for (const { left, right, top, bottom } of mine) {
            expect(left).toBeGreaterThanOrEqual(0);
            expect(right).toBeLessThanOrEqual(width);
            expect(top).toBeGreaterThanOrEqual(0);
            expect(bottom).toBeLessThanOrEqual(height);
          }
          for (const theirs of boxes.slice(i + 1))
            expect(Math.max(...mine.flatMap((a) => theirs.map((b) => depth(a, b))))).toBeLessThan(8);
        }
      });
    }
  }
  it('puts the commander on top and the fault bound in free space', () => {
    const [first, ...others] = roomy.plots;
    expect(others.every(({ at }) => at.y > first!.at.y)).toBe(true);
    expect(roomy.plots.flatMap(obstaclesOf).some((box) => touch(box, roomy.bound))).toBe(false);
  });
  it('shows more detail in a larger frame', () => {
    expect(roomy.detail).toBe('full');
    expect(campLayout(390, 314, namesOf(10), false).detail).toBe('least');
  });
});

describe('messengers', () => {
  it('keep to the right and pass without touching', () => {
    const paths = pathsOf(roomy.plots, roomy.roads, { ...RUNNER, height: RUNNER.lane });
    for (const [a, b] of [
      ['L1 L3', 'L3 L1'],
      ['L1 L2', 'L2 L1'],
    ] as const) {
      for (const p of paths.get(a)!)
        for (const q of paths.get(b)!)
          expect(
            depth(boxAt(p, RUNNER.width, RUNNER.lane), boxAt(q, RUNNER.width, RUNNER.lane)),
          ).toBeLessThan(1);
    }
  });
  it.each([
    [860, 388],
    [390, 314],
  ])('carry each order along its own road in %i × %i, in every run', (width, height) => {
    const layout = campLayout(width, height, namesOf(4), false);
    for (const nth of [0, 1]) {
      const inFlight = ['L1', 'L2', 'L3'].map((to) => messageFrom('C', to, 'EAT', undefined, nth));
      const display = campDisplay(worldOf(4, { inFlight }), viewModel, layout, []);
      for (const [i, { to }] of inFlight.entries()) {
        const { line } = display.roads.find((road) => road.from === 'C' && road.to === to)!;
        // A token keeps to the right of its road by 5 px.
        const [{ path }, lane] = display.flights[i] ? [display.flights[i], 0] : [display.tokens[i]!, 5];
        for (const point of path) {
          const gaps = line.slice(1).map((end, k) => distanceToSegment(point, line[k]!, end));
          expect(Math.min(...gaps)).toBeLessThan(3 + lane);
        }
      }
    }
  });
  it('set out and end beside a general, not on one', () => {
    for (const [key, path] of pathsOf(roomy.plots, roomy.roads, RUNNER)) {
      const [from, to] = key.split(' ').map((id) => roomy.plots.find((plot) => plot.id === id)!);
      expect(touch(boxAt(path[0]!, RUNNER.width, RUNNER.height), from!.sprite)).toBe(false);
      expect(touch(boxAt(path.at(-1)!, RUNNER.width, RUNNER.height), to!.sprite)).toBe(false);
    }
  });
  it('move at constant speed and fade over the last fifth if lost', () => {
    const path = pathsOf(roomy.plots, roomy.roads, RUNNER).get('L1 L3')!;
    const steps = path.slice(1).map((p, i) => distance(p, path[i]!));
    expect(Math.max(...steps) - Math.min(...steps)).toBeLessThan(1.5);
    const opacity = keyframesOn(path, true).map((frame) => Number(frame.opacity));
    expect(opacity[0]).toBe(1);
    expect(opacity.filter((one) => one < 1)).toHaveLength(3);
    expect(opacity.at(-1)).toBeCloseTo(0);
    expect(keyframesOn(path, false)[0]).not.toHaveProperty('opacity');
  });
  it('are runners when few, and a sample of tokens when many', () => {
    const exchange = (n: number, times: number): World =>
      worldOf(n, {
        inFlight: Array.from({ length: times }, (_, nth) =>
          namesOf(n)
            .slice(1)
            .flatMap((a) =>
              namesOf(n)
                .slice(1)
                .filter((b) => b !== a)
                .map((b) => messageFrom(a, b, 'EAT', undefined, nth)),
            ),
        ).flat(),
      });
    const display = (n: number, times: number) =>
      campDisplay(exchange(n, times), viewModel, campLayout(860, 388, namesOf(n), false), []);
    expect(new Set(display(4, 1).flights.map(({ level }) => level))).toEqual(new Set(['runner']));
    expect(display(7, 1)).toMatchObject({ flights: [], tokens: { length: 30 } });
    const many = display(10, 7);
    expect(many.tokens.length + many.more).toBe(9 * 8 * 7);
    expect(many.tokens.length).toBeLessThanOrEqual(140);
    // When one arrives, the rest of the sample stays the same.
    const crowd = exchange(10, 7);
    const [first, ...rest] = many.tokens.map(({ id }) => id);
    const fewer = { ...crowd, inFlight: crowd.inFlight.filter(({ id }) => id !== first) };
    const left = campDisplay(fewer, viewModel, campLayout(860, 388, namesOf(10), false), []);
    expect(left.tokens.map(({ id }) => id)).toEqual(rest);
  });
  it('show their relay path, and the honest value of a lie', () => {
    const inFlight = [messageFrom('C', 'L1', 'EAT', 'ATTACK'), messageFrom('L1', 'L2', 'EAT')];
    const [lie, relay] = campDisplay(worldOf(4, { inFlight }), viewModel, roomy, []).flights;
    expect(lie).toMatchObject({ original: 'ATTACK', route: '' });
    expect(lie?.says).toBe('C to L1: EAT; a lie: should say ATTACK');
    expect(relay).toMatchObject({ original: '', route: 'via L1' });
  });
  it('stop at a cut road', () => {
    const cuts = [0, 0, 1 << 3, 1 << 2];
    const flights = [{ ...messageFrom('L2', 'L3', 'EAT'), lost: 'cut' as const }];
    const display = campDisplay(worldOf(4, { cuts, inFlight: flights }), viewModel, roomy, []);
    expect(display.roads.find(({ key }) => key === 'L2 L3')?.cut).toBe('both');
    expect(display.roads.filter(({ cut }) => cut === 'none')).toHaveLength(5);
    const whole = campDisplay(
      worldOf(4, { inFlight: [messageFrom('L2', 'L3', 'EAT')] }),
      viewModel,
      roomy,
      [],
    );
    const length = (path: readonly { x: number; y: number }[]) => distance(path[0]!, path.at(-1)!);
    expect(length(display.flights[0]!.path) / length(whole.flights[0]!.path)).toBeCloseTo(0.46, 1);
  });
});

describe('from one general’s viewpoint', () => {
  const three = campLayout(860, 388, namesOf(3), false);
  const seen = (world: World, viewpoint?: string) => campDisplay(world, viewModel, three, [], viewpoint);
  const one = worldOf(3, {
    byzantine: { L2: 'says EAT' },
    inFlight: [messageFrom('L1', 'L2', 'ATTACK'), messageFrom('L2', 'L1', 'EAT', 'ATTACK')],
  });
  const other = worldOf(3, {
    byzantine: { C: 'table' },
    inFlight: [messageFrom('L1', 'L2', 'ATTACK'), messageFrom('L2', 'L1', 'EAT')],
  });
  it('indistinguishable states look the same', () => {
    expect(seen(one)).not.toEqual(seen(other));
    expect(seen(one, 'L1')).toEqual(seen(other, 'L1'));
  });
  it('other generals’ state and messages are hidden', () => {
    const display = seen(
      { ...one, inFlight: [messageFrom('C', 'L2', 'ATTACK'), messageFrom('C', 'L1', 'EAT')] },
      'L1',
    );
    const [commander, mine] = display.generals;
    expect(commander).toMatchObject({ chips: [], thought: '', decision: undefined });
    expect(mine?.chips.map(({ text }) => text)).toEqual(['ATTACK', 'EAT']);
    expect(display.tokens).toMatchObject([
      { to: 'L2', label: '', wording: { text: '' }, says: '', hue: { ink: 'var(--mute)' } },
    ]);
    expect(display.flights.map(({ text }) => text)).toEqual(['EAT']);
    expect(display.bound).toBeUndefined();
  });
});

describe('a list of received values', () => {
  const words = (...texts: readonly string[]) => texts.map(word);
  const written = (room: number, ...texts: readonly string[]) => {
    const { chips, more } = chipsOf(words(...texts), room);
    return [...chips.map(({ text, count }) => (count > 1 ? `${count}× ${text}` : text)), more];
  };
  it('falls back from words to counts, initials and truncation', () => {
    expect(written(166, 'EAT', 'EAT', 'NAP')).toEqual(['EAT', 'EAT', 'NAP', 0]);
    expect(written(166, 'ATTACK', 'ATTACK', 'ATTACK', 'EAT')).toEqual(['3× ATTACK', 'EAT', 0]);
    expect(written(124, 'ATTACK', 'ATTACK', 'RETREAT', 'EAT')).toEqual(['A', 'A', 'R', 'E', 0]);
    expect(written(70, 'ATTACK', 'ATTACK', 'RETREAT', 'ATTACK')).toEqual(['3× A', 'R', 0]);
    expect(written(60, 'ATTACK', 'RETREAT', 'EAT', 'NAP')).toEqual([0]);
    expect(written(0, 'ATTACK')).toEqual([0]);
  });
});

describe('on half of a laptop screen', () => {
  it('each of seven generals shows the counts of two values', () => {
    const received = ['EAT', 'ATTACK', 'EAT', 'EAT', 'ATTACK', 'EAT'].map(word);
    const nodeDisplay: ViewModel['nodeDisplay'] = (node) => ({ role: node.kind, mark: 'none', received });
    const layout = campLayout(485, 360, namesOf(7), true);
    expect(layout.detail).toBe('tiny');
    expect(
      campDisplay(worldOf(7), { ...viewModel, nodeDisplay }, layout, []).generals[1]!.chips,
    ).toMatchObject([
      { text: 'E', count: 4 },
      { text: 'A', count: 2 },
    ]);
  });
});

describe('on the projector', () => {
  const half = (n: number) => campLayout(240, 190, namesOf(n), true, true);
  it.each([3, 4, 5, 6, 7])('the labels of %i generals fit half the screen', (n) => {
    const names = half(n).plots.map(({ name }) => name);
    for (const [i, name] of names.entries()) {
      expect(Math.min(name.left, name.top, 240 - name.right, 190 - name.bottom)).toBeGreaterThan(-0.5);
      for (const other of names.slice(i + 1)) expect(depth(name, other)).toBeLessThan(4);
    }
  });
  it('each of seven generals shows its counts beside its decision', () => {
    const received = ['EAT', 'ATTACK', 'EAT', 'EAT', 'ATTACK', 'EAT'].map(word);
    const nodeDisplay: ViewModel['nodeDisplay'] = (node, world) => ({
      ...viewModel.nodeDisplay(node, world),
      received,
    });
    expect(campDisplay(worldOf(7), { ...viewModel, nodeDisplay }, half(7), []).generals[1]).toMatchObject({
      chips: [
        { text: 'E', count: 4 },
        { text: 'A', count: 2 },
      ],
      decision: { text: 'E' },
    });
  });
  it.each(['L1', 'L2', 'L3'])('an order for %s starts closest to its own road', (to) => {
    const inFlight = [messageFrom('C', to, 'EAT', undefined, 2)];
    const display = campDisplay(
      worldOf(4, { inFlight }),
      viewModel,
      campLayout(262, 260, namesOf(4), true, true),
      [],
    );
    const roads = display.roads.filter(({ from }) => from === 'C');
    const gaps = roads.map(({ line }) =>
      distanceToSegment(display.tokens[0]!.path[0]!, line[0]!, line.at(-1)!),
    );
    expect(roads[gaps.indexOf(Math.min(...gaps))]!.to).toBe(to);
  });
});

it('keeps the tally of seven generals beside their decisions on a phone', () => {
  const received = ['EAT', 'EAT', 'EAT', 'EAT', 'NAP', 'NAP'].map(word);
  const counting: ViewModel = {
    ...viewModel,
    nodeDisplay: (node, world) => ({ ...viewModel.nodeDisplay(node, world), received }),
  };
  const { plots, detail } = campLayout(390, 287, namesOf(7), false);
  const { decision, chips } = generalOf(worldOf(7), counting, plots[1]!, detail, [], true, false)!;
  expect([detail, decision?.text, chips.map(({ count }) => count)]).toEqual(['least', 'E', [4, 2]]);
});
