/** Liveness of the registered protocols: every request completes once faults end. */
// @module-tag search
import { expect } from 'vitest';
import { RUNS, testRandomRuns } from '../../tools/testing/random-runs.ts';
import { DEADLINE, recoveredRun } from '../../tools/testing/recovery.ts';
import { latest, tick } from '../simulator/drivers/run.ts';
import { allProtocols } from './index.ts';

// Synchronous protocols end after their last round, and cannot recover.
const protocols = Object.values(await allProtocols()).filter(({ inRounds }) => !inRounds);

for (const protocol of protocols)
  testRandomRuns(
    `${protocol.title} completes all requests within ${DEADLINE / 1000} s of recovery`,
    RUNS.liveness,
    ({ first, last, count }) => {
      const { waiting } = protocol;
      if (!waiting) throw new Error(`${protocol.title} does not tell who waits for an answer`);
      const unanswered: string[] = [];
      let asked = 0;
      for (let seed = first; seed <= last; seed++) {
        // A Byzantine node stays faulty to the end, and a protocol with known flaws then stalls: its scenes show how.
        const run = recoveredRun(protocol, seed, !protocol.unsafe);
        const { now, setup } = latest(run).world;
        asked += waiting(latest(run).world).length;
        while (waiting(latest(run).world).length > 0 && tick(run, now + DEADLINE));
        const still = waiting(latest(run).world);
        if (still.length > 0)
          unanswered.push(`seed ${seed}: ${still.join(' ')} with ${JSON.stringify(setup.options)}`);
      }
      expect(unanswered).toEqual([]);
      // Runs without requests would pass vacuously.
      expect(asked).toBeGreaterThan(count / 11);
    },
  );
