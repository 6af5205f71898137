import { describe, expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { act, latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { tickets } from '../../../protocols/tickets/tickets.ts';
import { type MachinePlace, ticketOfficeLayout } from './layout.ts';
import { seatsIn, statusPlace, ticketOfficeScene } from './scene.ts';

const { viewModel } = tickets;

function play(script: readonly string[], off?: string) {
  const run = startRun(tickets, setupOf(tickets, { nodes: { client: 2, server: 2 } }));
  if (off !== undefined) act(run, { kind: 'switch', rule: off, on: false });
  playLines(run, script);
  const moment = latest(run);
  const layout = ticketOfficeLayout(
    { width: 900, height: 600 },
    ['M1', 'M2'],
    ['Ana', 'Ben'],
    seatsIn(moment.world, viewModel).length,
  );
  return ticketOfficeScene(moment, tickets, layout);
}
const both = ['Ana asks M1 for 12', 'Ben asks M2 for 12', 'settle'];

describe('the theater', () => {
  it('shows two angry customers on a seat that was sold twice', () => {
    const { people, differ, remark } = play(both, 'KSW-TELL');
    const [ana, ben] = ['Ana', 'Ben'].map((name) => people.find((person) => person.name === name)!);
    expect([ana, ben].map((one) => [one?.ticket, one?.mood])).toEqual([
      ['12', 'angry'],
      ['12', 'angry'],
    ]);
    expect(Math.abs(ana!.at.x - ben!.at.x)).toBeLessThan(100);
    expect(differ).toBe(true);
    expect(remark).toBe('Ana and Ben both have seat 12.');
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

  it('puts the label above a seated customer, and beside a standing one', () => {
    const { people } = play([
      'Ana asks M1 for 12',
      'settle',
      'Ana asks M1 for price+1',
      'Ben asks M2 for 12',
    ]);
    const [ana, ben] = ['Ana', 'Ben'].map((name) => people.find((person) => person.name === name)!);
    expect([ana!.status, ben!.status]).toEqual(['waiting', 'waiting']);
    const at = { x: 200, y: 300 };
    expect(statusPlace({ ...ana!, at }, 100, 1)).toBe('calc(200px - 50%) calc(200px - 100% - 1em)');
    expect(statusPlace({ ...ben!, at }, 100, 1)).toBe('calc(254px - 0%) 235px');
  });

  it('draws each message in flight', () => {
    const { words } = play(['Ana asks M1 for 12']);
    expect(words.map(({ text, path }) => [text, path.length])).toEqual([['12, please!', 2]]);
  });

  it.each([
    [936, 660, 2],
    [864, 552, 1],
    [655, 460, 3],
    [390, 355, 2],
    [390, 355, 5],
    [277, 370, 2],
  ])('fits %i × %i with %i machines without overlap', (width, height, count) => {
    const ids = Array.from({ length: count }, (_, i) => `M${i + 1}`);
    const { machines, seats, seat, standing, person } = ticketOfficeLayout(
      { width, height },
      ids,
      ['Ana', 'Ben'],
      5,
    );
    const boxes = [...machines.values()].flatMap(
      (place): readonly Pick<MachinePlace, 'x' | 'y' | 'width' | 'height'>[] => [place, place.seatList],
    );
    for (const [i, a] of boxes.entries()) {
      expect(a.x).toBeGreaterThanOrEqual(0);
      expect(a.x + a.width).toBeLessThanOrEqual(width);
      for (const b of boxes.slice(i + 1))
        expect(
          a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y || b.y + b.height <= a.y,
          `${i}`,
        ).toBe(true);
    }
    const feet = Math.max(...boxes.map((box) => box.y + box.height));
    for (const { y } of standing.values()) expect(y - person).toBeGreaterThan(feet - person * 0.1);
    expect(seats[0]!.x - seat.width / 2).toBeGreaterThanOrEqual(0);
    expect(seats[4]!.x + seat.width / 2).toBeLessThanOrEqual(width);
  });
});
