/** The moves that a task's page offers, taken from the lists that its menus render. */
import { liarInTask } from '../../src/app/workbench/liar.ts';
import { taskCommands } from '../../src/course/lesson/task/available-moves.ts';
import { allows, canSettle, type Move } from '../../src/course/lesson/task/moves.ts';
import type { OpenTask } from '../../src/course/lesson/task/task.ts';
import { mayHappen } from '../../src/engine/enabled.ts';
import { adversaryOf } from '../../src/engine/equivocation.ts';
import { latest, type Run } from '../../src/simulator/drivers/run.ts';
import type { Dice } from './dice.ts';
import { offersIn } from './menu-offers.ts';
import { possibleActions } from './possible-actions.ts';

/** The dice choose among a traitor's lies, and draw a partition. */
export function taskOffers(open: OpenTask, run: Run, below: Dice): readonly Move[] {
  const { protocol, branch } = run;
  const { world, index, history } = latest(run);
  const moves: readonly Move[] = [
    ...offersIn(run, below).map(({ action }) => action),
    ...world.nodes.flatMap(({ id }) =>
      id in world.byzantine ? [] : liarInTask(adversaryOf(protocol), world, id),
    ),
    ...possibleActions(protocol, world, taskCommands(open, world), history),
    ...(canSettle(protocol, world) ? [{ kind: 'settle' } as const] : []),
  ];
  return [...new Map(moves.map((move) => [JSON.stringify(move), move])).values()].filter(
    (move) =>
      allows(open.task, protocol, move) &&
      (move.kind !== 'fire' || mayHappen(protocol, world, move)) &&
      !open.forbids(branch, index, move),
  );
}
