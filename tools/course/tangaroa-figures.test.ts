/** Tangaroa's figures show a violation of agreement as one. */
import { expect, it } from 'vitest';
import { readStops } from './lesson-stops.ts';
import { eventAt } from '../../src/simulator/timeline/timeline.ts';

const tonesAfter = (step: string) =>
  readStops(step, ({ player }) => {
    const { index, history } = player.moment();
    return player.protocol.viewModel.quorums(eventAt(player.run().branch, index)!, history);
  })
    .at(-1)!
    .map(({ tone }) => tone);

it.each(['tangaroa-broken/else', 'tangaroa-crash-faults/overwrite'])(
  '%s does not draw a quorum for the conflicting entry as a success',
  (step) => {
    expect(tonesAfter(step)).toEqual(['bad']);
  },
);
