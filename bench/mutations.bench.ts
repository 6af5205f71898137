/**
 * How long the default search takes to flag each bug in tools/mutations, and to reach harm, without guides and without
 * being told what to look for. Harm is a stall, or the violation of a property that is not auxiliary. Times are CPU
 * seconds of all threads. Prints a Markdown table.
 * PARLEY_SET names a set in tools/mutations (default `tuning`), PARLEY_ONLY is a regular expression that selects by id,
 * PARLEY_SEED chooses the seed, and PARLEY_SECONDS the limit for each mutation (default 30).
 */
import type { Arguments } from '../src/node/command.ts';
import { searchOf } from '../src/features/checker/node/search-request.ts';
import { searching } from '../src/features/checker/logic/search.ts';
import { withLemmas } from '../src/simulator/drivers/monitor.ts';
import type { Protocol } from '../src/engine/protocol.ts';
import { messageOf } from '../src/engine/words.ts';
import { openRun } from '../src/playback/lab/open-run.ts';
import { mutantOf } from '../tools/mutations/mutant.ts';
import type { Mutation } from '../tools/mutations/mutation.ts';
import { mutationsIn, SETS } from '../tools/mutations/sets.ts';
import { cpuMilliseconds, type Figure, median, report } from './measure.ts';

const { PARLEY_SET = 'tuning', PARLEY_ONLY = '', PARLEY_SEED = '1', PARLEY_SECONDS = '30' } = process.env;

const set = SETS.find((name) => name === PARLEY_SET);
if (!set) throw new Error(`PARLEY_SET must be ${SETS.join(' or ')}, not "${PARLEY_SET}".`);
const limit = Number(PARLEY_SECONDS);
if (!(limit > 0)) throw new Error(`PARLEY_SECONDS must be a positive number, not "${PARLEY_SECONDS}".`);
if (!/^\d+$/.test(PARLEY_SEED)) throw new Error(`PARLEY_SEED must be a whole number, not "${PARLEY_SEED}".`);
const selected = (await mutationsIn(set)).filter(({ id }) => new RegExp(PARLEY_ONLY).test(id));
if (selected.length === 0)
  throw new Error(`PARLEY_ONLY=${PARLEY_ONLY} matches no mutation in the ${set} set. Try PARLEY_ONLY=pbft.`);

/** The command line of `npm run checker -- PROTOCOL --progress --seed N --seconds S`. */
const flags: Readonly<Record<string, string>> = { seed: PARLEY_SEED, seconds: PARLEY_SECONDS, progress: '' };
const args: Arguments = {
  positionals: [],
  has: (name) => name in flags,
  all: (name) => (name in flags ? [flags[name]!] : []),
  last: (name) => flags[name],
};

/** The seconds to the first finding of any kind, and to harm: Infinity for a miss. */
interface Attempt {
  flagged: number;
  harmed: number;
  lemma: string;
  result: string;
}

function search(protocol: Protocol): Attempt {
  const attempt: Attempt = { flagged: Infinity, harmed: Infinity, lemma: '', result: '' };
  const began = cpuMilliseconds();
  const reach = (isFlagged: boolean, isHarmed: boolean): void => {
    const seconds = (cpuMilliseconds() - began) / 1000;
    if (seconds > limit) return;
    if (isFlagged || isHarmed) attempt.flagged = Math.min(attempt.flagged, seconds);
    if (isHarmed) attempt.harmed = Math.min(attempt.harmed, seconds);
  };
  const running = searching(
    protocol,
    searchOf(protocol, [], args),
    (start) => openRun(protocol, { protocol: protocol.id, ...start }).run,
    [],
    // After the first harm the clock jumps, which ends the search for a shorter run.
    () => (attempt.harmed === Infinity ? cpuMilliseconds() : Infinity),
  );
  let step = running.next();
  for (; !step.done; step = running.next())
    reach(step.value.provisional !== undefined, step.value.best !== undefined);
  const { found, suspect } = step.value;
  // A stage may return its counterexample without reporting progress first.
  if (found) reach(true, !found.auxiliary);
  return { ...attempt, lemma: (found ?? suspect)?.wrongStep?.lemma ?? '', result: found?.property ?? '' };
}

/** Prints one row. A search that throws has reported nothing, so it is a miss. */
async function measure(mutation: Mutation): Promise<Attempt> {
  const protocol = await withLemmas(await mutantOf(mutation));
  let attempt: Attempt;
  try {
    attempt = search(protocol);
  } catch (error) {
    attempt = { flagged: Infinity, harmed: Infinity, lemma: '', result: `error: ${messageOf(error)}` };
  }
  const { id, witness } = mutation;
  const harms = 'violates' in witness ? 'safety' : 'completesWithin' in witness ? 'progress' : 'traffic';
  const [flagged, harmed] = [attempt.flagged, attempt.harmed].map((time) =>
    time < Infinity ? time.toFixed(1) : '**no**',
  );
  console.log(`| ${[id, harms, flagged, attempt.lemma, harmed, attempt.result].join(' | ')} |`);
  return attempt;
}

console.log('| Mutation | Harms | Flagged | First lemma | Harm | Violated |\n|---|---|--:|---|--:|---|');
const attempts: Attempt[] = [];
for (const mutation of selected) attempts.push(await measure(mutation));
console.log('');
report(
  (['flagged', 'harmed'] as const).flatMap((level): Figure[] => {
    const times = attempts.map((attempt) => attempt[level]);
    const hits = times.filter(Number.isFinite).length;
    return [
      {
        figure: `${set} mutations ${level === 'flagged' ? level : 'traced to harm'} within ${limit} s (${hits} of ${times.length})`,
        ours: (100 * hits) / times.length,
        unit: '%',
      },
      { figure: 'median, misses included', ours: median(times), unit: 's' },
    ];
  }),
);
