/** Within a protocol, a message's label and its glyph each identify its type. */
// @module-tag slow: it collects the messages of many runs.
// @module-tag search
import { expect, it } from 'vitest';
import { runOf, scenesOf } from '../../tools/testing/scenes.ts';
import { mixedOptions } from '../features/checker/logic/models.ts';
import { faultRatesOf, randomWalk } from '../simulator/drivers/random-walk.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import type { Protocol } from '../engine/protocol.ts';
import type { Moment } from '../simulator/timeline/timeline.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

/** An option selects one of these types for the whole run, so they never meet in a figure. */
const ALTERNATIVES: Readonly<Record<string, readonly string[]>> = { consensus: ['Value', 'Values'] };

function runsOf(protocol: Protocol): readonly (readonly Moment[])[] {
  const walks = Array.from({ length: 30 }, (_, i) => {
    const seed = i + 1;
    const nodes = protocol.searchClusters[seed % protocol.searchClusters.length]!;
    const setup = setupOf(protocol, { nodes, seed, options: mixedOptions(protocol, seed) });
    const moments: Moment[] = [];
    randomWalk(protocol, setup, seed, 200, {
      faultRates: faultRatesOf(seed),
      visit: (moment) => moments.push(moment),
    });
    return moments;
  });
  return [...scenesOf(protocol).map((scene) => runOf(scene).branch.moments), ...walks];
}

it.each(Object.keys(protocols))('%s labels no two message types alike', (id) => {
  const protocol = protocols[id]!;
  const alternatives = ALTERNATIVES[id] ?? [];
  const typesByText = new Map<string, Set<string>>();
  for (const moments of runsOf(protocol)) {
    const sent = new Set<string>();
    for (const { world } of moments)
      for (const message of world.inFlight) {
        const { label, glyph } = protocol.viewModel.messageDisplay(message, world);
        const { type } = message.body;
        sent.add(type);
        // The two crosses look the same in a disc.
        for (const text of [`label ${label}`, `glyph ${glyph.replace('✗', '✕')}`]) {
          const types = typesByText.get(text) ?? new Set<string>();
          typesByText.set(text, types.add(alternatives.includes(type) ? alternatives.join('/') : type));
        }
      }
    expect(alternatives.filter((type) => sent.has(type)).length).toBeLessThan(2);
  }
  expect(typesByText.size).toBeGreaterThan(0);
  const shared = [...typesByText].filter(([, types]) => types.size > 1);
  expect(shared.map(([text, types]) => `${text}: ${[...types].join(', ')}`)).toEqual([]);
});

it.each(Object.keys(protocols))('%s reduces no message to initials', (id) => {
  const protocol = protocols[id]!;
  const initials = runsOf(protocol)
    .flat()
    .flatMap(({ world }) => world.inFlight.map((one) => protocol.viewModel.messageDisplay(one, world)))
    // A value may be a single letter.
    .filter(({ glyph, label }) => /^[A-Z]{1,3}[\d✓✕?]*$/.test(glyph) && !label.split(/\W+/).includes(glyph))
    .map(({ glyph }) => glyph);
  expect([...new Set(initials)].filter((glyph) => glyph !== 'OK')).toEqual([]);
});

it.each(['paxos', 'multi-paxos'])('%s has no glyph that reads as a ballot other than its own', (id) => {
  const protocol = protocols[id]!;
  const misleading = runsOf(protocol)
    .flat()
    .flatMap(({ world }) =>
      world.inFlight.flatMap((one) => {
        const { glyph } = protocol.viewModel.messageDisplay(one, world);
        return /^\d/.test(glyph) && glyph !== `${(one.body as { n?: number }).n}?` ? glyph : [];
      }),
    );
  expect([...new Set(misleading)]).toEqual([]);
});
