/**
 * How long the default search takes to find each bug in tools/mutations, without guides and without being told what
 * to look for. Any violation counts. Times are CPU seconds of all threads. Prints a Markdown table.
 * PARLEY_SET is `tuning` (default) or `held-out`, PARLEY_ONLY is a regular expression that selects mutations by id,
 * PARLEY_SEED chooses the seed, and PARLEY_SECONDS the limit for each mutation (default 30).
 */
import type { Arguments } from '../src/cli/command.ts';
import { searchOf } from '../src/cli/search-request.ts';
import { searching } from '../src/checker/search.ts';
import type { Protocol } from '../src/engine/protocol.ts';
import { messageOf } from '../src/engine/words.ts';
import { openRun } from '../src/lab/open-run.ts';
import { mutantOf } from '../tools/mutations/mutant.ts';
import type { Mutation } from '../tools/mutations/mutation.ts';
import { mutationsIn, SETS } from '../tools/mutations/sets.ts';
import { cpuMilliseconds, median, report } from './measure.ts';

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

interface Attempt {
  /** The time to the first counterexample: Infinity for a miss. */
  readonly seconds: number;
  readonly cells: readonly (string | number)[];
}

const miss = (why = ''): Attempt => ({ seconds: Infinity, cells: ['**not found**', why, ''] });

function search(protocol: Protocol): Attempt {
  const began = cpuMilliseconds();
  const elapsed = (): number => (cpuMilliseconds() - began) / 1000;
  let seconds = Infinity;
  // After the first counterexample the clock jumps, which ends the search for a shorter one.
  const clock = (): number => (seconds === Infinity ? cpuMilliseconds() : Infinity);
  const running = searching(
    protocol,
    searchOf(protocol, [], args),
    (start) => openRun(protocol, { protocol: protocol.id, ...start }).run,
    [],
    clock,
  );
  let step = running.next();
  for (; !step.done; step = running.next())
    if (step.value.best !== undefined) seconds = Math.min(seconds, elapsed());
  const { found } = step.value;
  // A stage may return its counterexample without reporting progress first.
  if (found) seconds = Math.min(seconds, elapsed());
  return found && seconds <= limit
    ? { seconds, cells: [seconds.toFixed(2), found.property, found.length] }
    : miss();
}

/** Prints one row. A search that throws has reported no violation, so it is a miss. */
async function timeToFind(mutation: Mutation): Promise<number> {
  const protocol = await mutantOf(mutation);
  let attempt: Attempt;
  try {
    attempt = search(protocol);
  } catch (error) {
    attempt = miss(`error: ${messageOf(error)}`);
  }
  const harms = 'violates' in mutation.witness ? 'safety' : 'progress';
  console.log(`| ${[mutation.id, mutation.kind, harms, ...attempt.cells].join(' | ')} |`);
  return attempt.seconds;
}

console.log('| Mutation | Mistake | Harms | CPU seconds | Violated | Steps |\n|---|---|---|--:|---|--:|');
const times: number[] = [];
for (const mutation of selected) times.push(await timeToFind(mutation));
const hits = times.filter(Number.isFinite).length;
console.log('');
report([
  {
    figure: `${set} mutations found within ${limit} s (${hits} of ${times.length})`,
    ours: (100 * hits) / times.length,
    unit: '%',
    target: { is: 'at least', number: 90 },
  },
  { figure: 'median, misses included', ours: median(times), unit: 's' },
]);
