import { expect, it } from 'vitest';
import { nearestNotch, type NetworkScale, networkScales } from './network-scales.ts';

const usual = { latencyMin: 10, latencyMax: 24, loss: 0.025, duplication: 0 };
const timeout = { name: 'election timeout', min: 150, max: 300 };
const [delay, loss] = networkScales([usual], timeout);

it('words loss as a percentage, and a delay as its range', () => {
  expect([0, 0.025, 0.4, 1].map((one) => loss!.inWords({ loss: one }))).toEqual([
    '0 %',
    '2.5 %',
    '40 %',
    '100 %',
  ]);
  expect(delay!.inWords(usual)).toBe('10–24 ms');
  expect(delay!.inWords({ latencyMin: 5, latencyMax: 5 })).toBe('5 ms');
});

it('has an ascending notch for each value, including the one that the run began with', () => {
  for (const scale of [delay!, loss!]) {
    const values = scale.notches.map(scale.valueOf);
    expect(values).toEqual([...new Set(values)].sort((a, b) => a - b));
    expect(values[nearestNotch(scale, usual)]).toBe(scale.valueOf(usual));
  }
  expect(delay!.notches).toContainEqual({ latencyMin: 125, latencyMax: 300 });
});

it.each([timeout, { name: 'round timeout', min: 60, max: 60 }])(
  'marks the $name, and ends at twice that',
  (one) => {
    const [{ notches, mark, valueOf }] = networkScales([usual], one) as [NetworkScale];
    const at = (place: number) => valueOf(notches[Math.round(place * (notches.length - 1))]!);
    expect([mark!.from, mark!.to, 1].map(at)).toEqual([one.min, one.max, 2 * one.max]);
  },
);

it('keeps a larger delay from Setup or a link', () => {
  const [scale] = networkScales([usual, { ...usual, latencyMin: 833, latencyMax: 2000 }], timeout);
  expect(scale!.notches.slice(-2).map(scale!.valueOf)).toEqual([600, 2000]);
});
