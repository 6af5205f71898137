/** Tests the `When:` and `Never:` sentences that random attempts bring up against what their words mean. */
import { moveInWords } from '../../src/app/stop/task/move-words.ts';
import { plain, type ChallengeBlock, type TaskClaim } from '../../src/course/lesson/lesson.ts';
import type { OpenChallenge } from '../../src/course/lesson/task/challenge.ts';
import { movesIn, repeatMove } from '../../src/course/lesson/task/moves.ts';
import { actorAt, remarkOn } from '../../src/course/lesson/task/remarks.ts';
import { attemptStatus, attemptWith, type OpenTask, openTask } from '../../src/course/lesson/task/task.ts';
import { fingerprint } from '../../src/engine/fingerprint.ts';
import { forkRun, latest, type Run } from '../../src/simulator/drivers/run.ts';
import { taskOffers } from '../testing/task-offers.ts';
import type { SentenceMeaning } from './challenge-claims/claims.ts';
import { diceOf, holds, randomAttempt } from './challenges.ts';

export interface SentenceEffort {
  /** With the rule off, and as many again with it on. */
  readonly attempts: number;
  /** How many moves are tried in the search for what can follow a sentence. */
  readonly searchedMoves: number;
}

export interface SentenceVerdict {
  /** For each false sentence, the shortest attempt that shows it. */
  readonly faults: readonly string[];
  readonly shown: ReadonlySet<string>;
}

/** A sentence that is shown at the end of `run`, whose last move begins after moment `from`. */
interface Told {
  readonly sentence: string;
  readonly isDeadEnd: boolean;
  readonly run: Run;
  readonly from: number;
}

/** The most moves of an attempt, and of a random continuation. */
const MOST_MOVES = 10;

/** How many different states are searched from, for each sentence. The shortest attempts come first. */
const MOST_SEARCHES = 12;

const wordsOf = ({ feedback = [] }: TaskClaim): string => plain(feedback);
const copyOf = (run: Run): Run => forkRun(run, latest(run).index, 0);

export function sentencesOf({ task }: OpenTask): readonly string[] {
  const { remarks = [], never = [] } = task as ChallengeBlock;
  return [...new Set([...remarks, ...never].map(wordsOf))];
}

/** A winning move has a sentence of its own. */
function toldIn(open: OpenTask, attempt: Run): readonly Told[] {
  const { branch } = attempt;
  const { remarks = [] } = open.task as ChallengeBlock;
  const { ends, solvedAt } = attemptStatus(open, branch, latest(attempt).index);
  return movesIn(open, branch, latest(attempt).index).flatMap(({ from }, i) => {
    const end = ends[i]!;
    if (end === solvedAt) return [];
    const run = forkRun(attempt, end, 0);
    const remark = remarks.find((one) => remarkOn([one], run, branch.moments[from + 1]!, end));
    return [remark, open.violated(branch, end)].flatMap((claim) =>
      claim ? { sentence: wordsOf(claim), isDeadEnd: claim !== remark, run, from } : [],
    );
  });
}

/** The same game, except that no `Never:` line ends it. */
const withoutDeadEnds = ({ task, run, solution }: OpenTask): OpenTask => ({
  ...openTask({ ...task, begin: [], never: [], solution: [] }, run, () => undefined)!,
  solution,
});

/** Runs that go on from `start`: every short one, breadth first, and then some long ones. */
function* continuations(open: OpenTask, start: Run, moves: number): Generator<Run> {
  const queue = [start];
  const seen = new Set<number>();
  const below = diceOf(moves);
  let tried = 0;
  for (const from of queue) {
    yield from;
    const { world, index } = latest(from);
    if (tried >= moves || attemptStatus(open, from.branch, index).isOver) continue;
    for (const move of taskOffers(open, from, below)) {
      const run = copyOf(from);
      tried++;
      repeatMove(open, run, { in: world, move });
      const state = fingerprint(latest(run).world);
      if (!seen.has(state)) queue.push(run);
      seen.add(state);
    }
  }
  if (tried < moves) return;
  for (let seed = 0; seed < moves / MOST_MOVES; seed++)
    yield randomAttempt(open, seed, MOST_MOVES, copyOf(start));
}

const storyOf = (open: OpenTask, run: Run): string =>
  movesIn(open, run.branch, latest(run).index)
    .map((move) => moveInWords(run, move))
    .join('. ');

/** Why a claim about the move is false at a moment of `run`, if it is. */
function objectionTo(claim: string | undefined, { from }: Told, run: Run, index: number): string | undefined {
  if (claim === undefined) return undefined;
  const moment = run.branch.moments[from + 1]!;
  const named = claim
    .replaceAll('{node}', actorAt(moment) ?? '')
    .replaceAll('{sender}', moment.message?.from ?? actorAt(moment) ?? '');
  const verdict = holds(named, run, index, from);
  return verdict === true ? undefined : `“${named}” is false (${verdict})`;
}

function faultInMove(
  open: OpenTask,
  told: Told,
  { move, before, after, always, test }: SentenceMeaning,
): string | undefined {
  const { run, from } = told;
  const { moments } = run.branch;
  const [first, last] = [moments[from + 1]!, latest(run)];
  const body = first.message?.body;
  const made = [first.action!.kind, body?.type].join(' ').trim();
  if (move !== undefined && move !== made) return `the move is “${made}”`;
  const delivered = moments
    .slice(open.base + 1)
    .flatMap(({ action, message }) => (action!.kind === 'deliver' ? message!.body : []));
  if (
    test?.({
      before: moments[from]!.world,
      after: last.world,
      node: actorAt(first) ?? '',
      body,
      delivered,
    }) === false
  )
    return 'its test fails';
  return (
    objectionTo(before, told, run, from) ??
    objectionTo(after, told, run, last.index) ??
    objectionTo(always, told, run, last.index)
  );
}

function faultInFuture(
  open: OpenTask,
  told: Told,
  { always }: SentenceMeaning,
  moves: number,
): string | undefined {
  for (const run of continuations(open, told.run, moves)) {
    const { index } = latest(run);
    const fault =
      told.isDeadEnd && open.isDone(run.branch, index)
        ? 'the attempt still wins'
        : objectionTo(always, told, run, index);
    if (fault) return `${fault} with “${storyOf(open, run)}”`;
  }
  return undefined;
}

/** Every other attempt begins like the solution, because some sentences lie far along its way. */
function attemptsAt(open: OpenTask, { solution }: OpenTask, count: number): readonly Run[] {
  return Array.from({ length: count }, (_, seed) => {
    const run = attemptWith(open);
    for (const move of solution.slice(0, seed % 2 ? 1 + ((seed >> 1) % solution.length) : 0))
      if (!attemptStatus(open, run.branch, latest(run).index).isOver) repeatMove(open, run, move);
    return randomAttempt(open, seed, MOST_MOVES, run);
  });
}

export function judgeSentences(
  { weak, guarded, rule }: OpenChallenge,
  meanings: Readonly<Record<string, SentenceMeaning>>,
  { attempts, searchedMoves }: SentenceEffort,
): SentenceVerdict {
  const faults: string[] = [];
  const shown = new Set<string>();
  // A flawed fix leads to the next challenge, and not to a further attempt.
  for (const open of guarded && !rule!.flaws ? [weak, guarded] : [weak]) {
    const unended = withoutDeadEnds(open);
    const all = attemptsAt(open, weak, attempts)
      .flatMap((attempt) => toldIn(open, attempt))
      .sort((a, b) => a.from - b.from);
    for (const sentence of new Set(all.map((told) => told.sentence))) {
      shown.add(sentence);
      const meaning = meanings[sentence];
      const searched = new Set<number>();
      for (const told of all.filter((one) => one.sentence === sentence)) {
        let fault = meaning ? faultInMove(open, told, meaning) : 'it has no claim';
        const state = fingerprint(latest(told.run).world);
        if (
          !fault &&
          (told.isDeadEnd || meaning!.always) &&
          !searched.has(state) &&
          searched.size < MOST_SEARCHES
        ) {
          searched.add(state);
          fault = faultInFuture(unended, told, meaning!, searchedMoves);
        }
        if (!fault) continue;
        faults.push(
          `“${sentence}” follows “${storyOf(open, told.run)}”${open === weak ? '' : ' with the rule on'}, but ${fault}.`,
        );
        break;
      }
    }
  }
  return { faults, shown };
}
