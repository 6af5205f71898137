/** Random search finds a deep bug in a user's protocol that has declarations and no view model. */
// @module-tag slow: it runs whole searches.
import { expect, it } from 'vitest';
import { outcomeOf } from '../testing/models/harness.ts';
import { latest } from '../../src/simulator/drivers/run.ts';
import type { Start } from '../../src/features/checker/logic/search.ts';
import { openRun } from '../../src/playback/lab/open-run.ts';
import { declaredTendermint, protocolIn } from './tendermint.ts';

it.each([1, 2, 3])('finds that Tendermint’s lock must survive a crash, with seed %i', async (seed) => {
  const protocol = await protocolIn(declaredTendermint.replace("'locked', 'lockedRound', ", ''));
  const open = (start: Start) => openRun(protocol, { protocol: protocol.id, ...start }).run;
  // The harness's clock allows at most 100 runs a second.
  const { found } = outcomeOf(protocol, open, { search: 'random', seed, seconds: 100 });
  expect(found?.property).toBe('AGREE');
  const run = open(found!.start);
  expect(latest(run).broken).toHaveLength(1);
  expect(run.branch.moments.map(({ action }) => action?.kind)).toContain('restart');
});
