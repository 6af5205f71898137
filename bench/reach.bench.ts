/**
 * How long random search takes, without guides, to find and shorten a counterexample for each safety switch, and for
 * each protocol that is unsafe as published. Times are CPU seconds of all threads. Prints a Markdown table.
 * PARLEY_SEED chooses the seed, and PARLEY_ONLY is a regular expression that selects rows by `protocol switch`.
 */
import { withLemmas } from '../src/simulator/drivers/monitor.ts';
import { openRun } from '../src/playback/lab/open-run.ts';
import { DEFAULT_BOUNDS } from '../src/features/checker/logic/exhaustive/bounds.ts';
import { writeModel } from '../src/features/checker/logic/models.ts';
import { type Search, searching } from '../src/features/checker/logic/search.ts';
import type { Protocol } from '../src/engine/protocol.ts';
import { allProtocols } from '../src/protocols/index.ts';
import { cpuMilliseconds, type Figure, median, report } from './measure.ts';

const LIMIT_SECONDS = 30;
const only = new RegExp(process.env.PARLEY_ONLY ?? '');

/** Prints one row, and returns the seconds to the first counterexample: Infinity for a miss. */
function timeToFind(protocol: Protocol, off: readonly string[], seek: readonly string[]): number {
  const search: Search = {
    protocol: protocol.id,
    start: writeModel(protocol, protocol.searchClusters[0]!, {}),
    off,
    seek,
    search: 'random',
    elsewhere: true,
    bounds: DEFAULT_BOUNDS,
    seed: Number(process.env.PARLEY_SEED ?? 1),
    seconds: LIMIT_SECONDS,
    states: 0,
    share: { index: 0, of: 1 },
  };
  let seconds = Infinity;
  // After the first counterexample the clock jumps, which ends the search for a shorter one.
  const clock = (): number => (seconds === Infinity ? cpuMilliseconds() : Infinity);
  const running = searching(
    protocol,
    search,
    (start) => openRun(protocol, { protocol: protocol.id, ...start }).run,
    [],
    clock,
  );
  let step = running.next();
  for (; !step.done; step = running.next())
    if (step.value.best !== undefined || step.value.provisional?.auxiliary)
      seconds = Math.min(seconds, step.value.seconds);
  const { found } = step.value;
  // A violation that also occurs with the rule on says nothing about the switch.
  const isFound = found && !found.independent && seconds <= LIMIT_SECONDS;
  const cells = isFound
    ? [seconds.toFixed(2), found.property, found.length]
    : ['**not found**', found?.independent ? `${found.property}, but also with the rule on` : '', ''];
  console.log(`| ${[protocol.id, off[0] ?? 'all rules on', ...cells].join(' | ')} |`);
  return isFound ? seconds : Infinity;
}

const times: number[] = [];
const flaws: Figure[] = [];
console.log('| Protocol | Switch | CPU seconds | Violated | Steps |\n|---|---|--:|---|--:|');
for (const protocol of await Promise.all(Object.values(await allProtocols()).map(withLemmas))) {
  for (const [id, { breaks }] of Object.entries(protocol.switches))
    if (breaks.length > 0 && only.test(`${protocol.id} ${id}`))
      times.push(timeToFind(protocol, [id], breaks));
  if (protocol.unsafe && only.test(protocol.id))
    flaws.push({
      figure: `${protocol.title} with all rules on`,
      ours: timeToFind(protocol, [], protocol.unsafe),
      unit: 's',
    });
}
if (times.length === 0)
  throw new Error(`PARLEY_ONLY=${only.source} matches no safety switch. Try PARLEY_ONLY=pbft.`);
const hits = times.filter(Number.isFinite).length;
console.log('');
report([
  {
    figure: `switches found (${hits} of ${times.length})`,
    ours: (100 * hits) / times.length,
    unit: '%',
  },
  { figure: 'median, misses included', ours: median(times), unit: 's' },
  ...flaws,
]);
