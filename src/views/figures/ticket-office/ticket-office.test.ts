import { describe, expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { act, latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { tickets } from '../../../protocols/tickets/tickets.ts';
import { defaultSubject } from '../../shared/subject/default-subject.ts';
import { NO_MARKS } from '../../shared/subject/marks.ts';
import { overlaps } from '../../shared/arrows/placement.ts';
import { fractionUntil } from '../../shared/drawing/path.ts';
import { placedNodes } from './parts.ts';
import { ticketOfficeLayout } from './layout.ts';
import { linksOf, messagesOf } from './links.ts';
import { ticketOfficeDisplay } from './display.ts';

const { viewModel } = tickets;

function play(script: readonly string[], off?: string, frame = { width: 900, height: 600 }) {
  const run = startRun(tickets, setupOf(tickets, { nodes: { client: 2, server: 2 } }));
  if (off !== undefined) act(run, { kind: 'switch', rule: off, on: false });
  playLines(run, script);
  const moment = latest(run);
  const display = ticketOfficeDisplay(moment, tickets, frame, 12);
  const subject = defaultSubject({ ...run, from: 0, to: moment.index });
  return {
    ...display,
    ...messagesOf(display, moment, viewModel, { ...NO_MARKS, subject }),
    differ: display.unequal !== undefined,
    links: linksOf(display, moment.world, viewModel, moment.world.setup.cluster.ids).map(
      ({ from, to, cut }) => `${from} ${to} ${cut}`,
    ),
  };
}
const both = ['Ana asks M1 for 12', 'Ben asks M2 for 12', 'settle'];

describe('the theater', () => {
  it('draws no message to a machine that it leaves out', () => {
    const run = startRun(tickets, setupOf(tickets, { nodes: { client: 2, server: 2 } }));
    playLines(run, ['Ana asks M1 for 12', 'Ben asks M2 for 12']);
    const display = ticketOfficeDisplay(latest(run), tickets, { width: 900, height: 600 }, 12);
    const { tokens } = messagesOf(display, latest(run), viewModel, NO_MARKS, ['M2']);
    expect(tokens.map(({ to }) => to)).toEqual(['M1']);
  });

  it('shows two angry customers on a seat that was sold twice', () => {
    const { people, differ, remark } = play(both, 'KSW-TELL');
    const [ana, ben] = ['Ana', 'Ben'].map((name) => people.find((person) => person.name === name)!);
    expect([ana, ben].map((one) => [one?.ticket, one?.mood])).toEqual([
      ['12', 'angry'],
      ['12', 'angry'],
    ]);
    expect(Math.abs(ana!.box.x - ben!.box.x)).toBeLessThan(100);
    expect(differ).toBe(true);
    expect(remark).toBe('Ana and Ben both have seat 12.');
  });

  describe.each([
    { width: 870, height: 540 },
    { width: 437, height: 530 },
    { width: 390, height: 335 },
  ])('in $width × $height', (frame) => {
    it('holds tickets up clear of everybody, and of each other', () => {
      const { people, layout } = play(both, 'KSW-TELL', frame);
      const slips = people.flatMap(({ slip }) => slip ?? []);
      expect(slips).toHaveLength(2);
      const boxes = [...slips, ...people.map(({ box }) => box), ...layout.seats];
      for (const slip of slips)
        expect(boxes.filter((box) => box !== slip && overlaps(box, slip))).toEqual([]);
    });

    it('keeps the arrows of two customers at one machine from crossing', () => {
      const script = ['Ana asks M1 for 12', 'settle', 'Ben asks M1 for 12', 'settle'];
      const paths = play(script, 'KSW-TELL', frame).trails.map(({ path }) => path);
      expect(paths).toHaveLength(4);
      for (const [i, path] of paths.entries())
        expect(fractionUntil(path, paths.slice(i + 1))).toBeUndefined();
    });

    it('ends a partition line above the seats', () => {
      const display = play([], undefined, frame);
      const { y, height } = display.layout.seats[0]!;
      expect(placedNodes(display).height).toBeLessThanOrEqual(y - height / 2);
    });
  });

  it('leaves room between the machines of two runs side by side', () => {
    const { cabinet } = play([], undefined, { width: 437, height: 530 }).layout.machines.get('M1')!;
    expect(cabinet.x - cabinet.width / 2).toBeGreaterThan(24);
  });

  it('seats only one customer when the machines coordinate', () => {
    const { people, differ, remark } = play(both);
    expect(people.filter(({ id }) => id !== undefined).map(({ mood }) => mood)).toEqual(['happy', 'sad']);
    expect([differ, remark]).toEqual([false, '']);
  });

  it('labels a customer who is waiting or was refused', () => {
    const statuses = (script: readonly string[]) =>
      play(script).people.flatMap(({ name, status }) => (status ? [`${name} ${status}`] : []));
    expect(statuses(['Ana asks M1 for 12'])).toEqual(['Ana waiting']);
    expect(statuses(both)).toEqual(['Ben refused']);
  });

  it('draws each message in flight', () => {
    expect(play(['Ana asks M1 for 12']).tokens.map(({ label }) => label)).toEqual(['12, please!']);
  });

  it.each([
    ['crash M1', 'undeliverable'],
    ['cut M1 - M2', 'lost'],
  ])('keeps the arrow of a message that fails after %s', (fault, end) => {
    const { trails } = play([fault, 'Ben asks M2 for 12', 'settle']);
    expect(trails.map(({ state }) => state).sort()).toEqual(['delivered', end]);
  });

  it('draws the line between connected machines, and each cut that is no partition', () => {
    expect(play([], 'KSW-TELL').links).toEqual([]);
    expect(play(['cut M1 - M2', 'cut Ana -> M1']).links).toEqual(['Ana M1 there', 'M1 M2 both']);
    expect(play(['partition Ana M1 | M2 Ben']).links).toEqual(['M1 M2 none']);
  });

  it.each([
    [936, 660, 2],
    [864, 552, 1],
    [655, 460, 3],
    [390, 355, 2],
    [390, 355, 5],
    [277, 370, 2],
    [250, 450, 2],
    [195, 300, 2],
    [356, 170, 2],
  ])('fits %i × %i with %i machines without overlap', (width, height, count) => {
    const ids = Array.from({ length: count }, (_, i) => `M${i + 1}`);
    const { machines, seats, standing, person } = ticketOfficeLayout(
      { width, height },
      ids,
      ['Ana', 'Ben'],
      5,
      12,
    );
    const upper = [...machines.values()].flatMap(({ cabinet, seatList }) => [cabinet, seatList]);
    const people = [...standing.values()].map(({ x, y }) => ({
      x,
      y: y - person / 2,
      width: person,
      height: person,
    }));
    const boxes = [...upper, ...people, ...seats];
    for (const [i, box] of boxes.entries()) {
      expect(Math.min(box.x, width - box.x)).toBeGreaterThanOrEqual(box.width / 2);
      expect(boxes.slice(i + 1).filter((other) => overlaps(box, other))).toEqual([]);
    }
    const feet = Math.max(...upper.map((box) => box.y + box.height / 2));
    for (const { y } of standing.values()) expect(y - person - feet, 'room for arrows').toBeGreaterThan(50);
  });
});
