/**
 * What each tactic of the random search adds. It takes the safety mutations that are not held out, each on its witness's
 * cluster and options, and keeps those in which undirected phases reach no harm. Then it adds one tactic at a time.
 * The budget is in steps, so the result does not depend on the machine. PARLEY_SEED chooses the seed.
 */
import { writeModel } from '../src/features/checker/logic/models.ts';
import { RandomSearch } from '../src/features/checker/logic/random/random-search.ts';
import {
  DIRECTED,
  type TacticWeights,
  UNDIRECTED,
} from '../src/features/checker/logic/random/tactic-weights.ts';
import { monitored, withLemmas } from '../src/simulator/drivers/monitor.ts';
import { latest } from '../src/simulator/drivers/run.ts';
import type { Protocol } from '../src/engine/protocol.ts';
import { openRun } from '../src/playback/lab/open-run.ts';
import { mutantOf } from '../tools/mutations/mutant.ts';
import type { Witness } from '../tools/mutations/mutation.ts';
import { mutationsIn } from '../tools/mutations/sets.ts';

const STEPS = 8_000;

/** 0 for nothing, 1 for a wrong step, and 2 for harm. */
function reach(protocol: Protocol, { nodes, options = {} }: Witness, weights: TacticWeights): number {
  const start = writeModel(protocol, nodes, options);
  const origin = {
    start,
    from: latest(monitored(openRun(protocol, { protocol: protocol.id, ...start }).run)),
  };
  const isHarm = (id: string): boolean => !protocol.auxiliary?.includes(id);
  const search = new RandomSearch(protocol, [], isHarm, Number(process.env.PARLEY_SEED ?? 1), weights);
  let reached = 0;
  while (search.steps < STEPS) {
    const { trial } = search.run(() => origin);
    if (trial.violated !== undefined) return 2;
    if (trial.wrong) reached = 1;
  }
  return reached;
}

const rows = DIRECTED.map(([{ name }]) => ({ name, flags: 0, harms: 0, alone: 0 }));
const undirected: number[] = [];
for (const set of ['tuning', 'retired', 'real'] as const)
  for (const mutation of await mutationsIn(set)) {
    if (!('violates' in mutation.witness)) continue;
    const protocol = await withLemmas(await mutantOf(mutation));
    const base = reach(protocol, mutation.witness, UNDIRECTED);
    undirected.push(base);
    if (base === 2) continue;
    const reached = DIRECTED.map((one) => reach(protocol, mutation.witness, [...UNDIRECTED, one]));
    console.error(`${base} ${reached.join('')} ${mutation.id}`);
    for (const [i, level] of reached.entries()) {
      if (level > 0 && base === 0) rows[i]!.flags++;
      if (level === 2) rows[i]!.harms++;
      if (level > Math.max(base, ...reached.toSpliced(i, 1))) rows[i]!.alone++;
    }
  }

const count = (least: number): number => undirected.filter((level) => level >= least).length;
console.log(`Of ${count(0)} mutations, undirected phases flag ${count(1)} and reach harm in ${count(2)}.\n`);
console.log('| Tactic | More flagged | More harm | That no other tactic reaches |\n|---|--:|--:|--:|');
for (const row of rows) console.log(`| ${Object.values(row).join(' | ')} |`);
