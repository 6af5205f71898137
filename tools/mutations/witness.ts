/** Plays the witness of a mutation, on the mutant or on the original. */
import { act, latest, type Run, startRun, tick } from '../../src/simulator/drivers/run.ts';
import { setupOf } from '../../src/simulator/drivers/setup.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { messageOf } from '../../src/engine/words.ts';
import { playLines } from '../testing/scenes.ts';
import type { Witness } from './mutation.ts';

export interface PlayedWitness {
  readonly run: Run;
  /** Why lines were skipped. The original may never send a message that the script delivers. */
  readonly skipped: readonly string[];
}

export function playWitness(
  protocol: Protocol,
  { nodes, options = {}, script }: Pick<Witness, 'nodes' | 'options' | 'script'>,
): PlayedWitness {
  const run = startRun(protocol, setupOf(protocol, { nodes, options, held: true }));
  const skipped: string[] = [];
  for (const line of script.trim().split(/\s*\n\s*/)) {
    try {
      playLines(run, [line]);
    } catch (error) {
      skipped.push(`${line}: ${messageOf(error)}`);
    }
  }
  return { run, skipped };
}

/** Ends all faults and runs the clock. Returns the simulated ms until no client waits, or Infinity after `limit`. */
export function timeToComplete(run: Run, limit: number): number {
  const { nodes, now: healedAt } = latest(run).world;
  act(run, { kind: 'heal' });
  for (const { id: node, up } of nodes) if (!up) act(run, { kind: 'restart', node });
  act(run, { kind: 'hold', held: false });
  while (run.protocol.waiting!(latest(run).world).length > 0)
    if (!tick(run, healedAt + limit)) return Infinity;
  return latest(run).world.now - healedAt;
}

/** The most messages that were in flight at any moment of the run. */
export const peakInFlight = ({ branch }: Run): number =>
  branch.moments.reduce((peak, { world }) => Math.max(peak, world.inFlight.length), 0);
