/** Checks a task by playing its solution and its test cases the way a student would. */
import { forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { messageOf } from '../../../engine/words.ts';
import { moveKinds, type Lesson, type TaskBlock } from '../lesson.ts';
import { isOverBudget } from '../limits.ts';
import type { Playback } from '../playback/playback.ts';
import { inOrder, type Problem, problemAt, type Report } from '../problem.ts';
import { moveSpellings } from '../parser/spellings.ts';
import {
  allows,
  MOVE_KINDS,
  type KnownMove,
  makeMove,
  movesFor,
  type OpenTask,
  openTask,
  runFor,
  settle,
} from '../playback/task.ts';

/** The problems of a lesson's task. */
export function checkTask(
  { task }: Lesson,
  protocol: Protocol,
  played: Pick<Playback, 'branch' | 'beside'>,
): readonly Problem[] {
  if (!task) return [];
  if (task.beside && !played.beside)
    return [problemAt(task.line, 1, 'there is no second run here', 'remove beside=yes')];
  const problems: Problem[] = [];
  const report: Report = (line, column, message, hint) =>
    problems.push(problemAt(line, column, message, hint));
  reportingFailure(task.line, report, () => {
    const open = openTask(task, runFor(task, protocol, played), report);
    if (!open) return;
    checkSolution(open, report);
    for (const one of task.cases ?? []) {
      reportingFailure(one.line, report, () => checkCase(open, one, report));
      // Once a limit is exceeded, every later case would fail for the same reason.
      if (isOverBudget()) return;
    }
  });
  return inOrder(problems);
}

/** Runs a check. An exception, such as an exceeded limit, is reported at `line`. */
function reportingFailure(line: number, report: Report, check: () => void): void {
  try {
    check();
  } catch (error) {
    report(line, 1, `in the task: ${messageOf(error)}`);
  }
}

const startOf = ({ run, base }: OpenTask): Run => forkRun(run, base, run.branch.id + 1);

/** Makes the moves until the task is solved. `solvedAfter` is the number of moves that this took. */
function attempt(
  open: OpenTask,
  moves: readonly KnownMove[],
  line: number,
  report: Report,
): { readonly run: Run; readonly solvedAfter: number | undefined } {
  const run = startOf(open);
  for (const [i, { move }] of moves.entries()) {
    if (!allows(open.task, run.protocol, move)) {
      const name = moveSpellings.names[moveKinds.indexOf(MOVE_KINDS[move.kind]!)] ?? move.kind;
      report(line, 1, `the move "${name}" is not allowed in this task`, 'change the moves, or only=');
    }
    makeMove(run, move);
    if (open.isDone(run.branch, latest(run).index)) return { run, solvedAfter: i + 1 };
  }
  return { run, solvedAfter: undefined };
}

function checkSolution(open: OpenTask, report: Report): void {
  const { task, solution } = open;
  const goal = task.claims[0]!;
  const idle = startOf(open);
  if (open.isDone(idle.branch, open.base))
    return report(goal.line, goal.column, 'this goal is already met when the task starts');
  if (solution.length > 1 && allows(task, idle.protocol, { kind: 'settle' })) {
    settle(idle);
    if (open.isDone(idle.branch, latest(idle).index))
      return report(goal.line, goal.column, 'delivering all messages is enough to meet this goal');
  }
  const { run, solvedAfter } = attempt(open, solution, task.line, report);
  const rule = open.violated(run.branch, latest(run).index);
  const [unmet] = open.unmet(run.branch, latest(run).index);
  if (rule) report(rule.line, rule.column, 'the solution violates this rule');
  else if (unmet) report(unmet.line, unmet.column, 'the solution does not meet this goal');
  else if (solvedAfter !== solution.length)
    report(
      task.line,
      1,
      `the task is solved after ${solvedAfter} of the solution's ${solution.length} moves`,
    );
  if (task.moves !== undefined && solution.length > task.moves)
    report(task.line, 1, `the solution takes ${solution.length} moves, but the limit is ${task.moves}`);
}

function checkCase(
  open: OpenTask,
  { line, accepted, moves: lines }: NonNullable<TaskBlock['cases']>[number],
  report: Report,
): void {
  const moves = movesFor(lines, open.run, report)?.slice(0, open.task.moves);
  if (!moves) return;
  const { run, solvedAfter } = attempt(open, moves, line, report);
  const obstacle =
    open.violated(run.branch, latest(run).index) ?? open.unmet(run.branch, latest(run).index)[0];
  if (accepted && obstacle)
    report(
      line,
      1,
      'the task rejects this attempt',
      `after ${moves.length} moves it fails on "${obstacle.text}"`,
    );
  if (!accepted && !obstacle)
    report(line, 1, `the task accepts this attempt after move ${solvedAfter}`, 'add a goal or a Never: rule');
}
