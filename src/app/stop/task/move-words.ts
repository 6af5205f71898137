/** Names a move of a task. */
import type { KnownMove } from '../../../course/lesson/task/moves.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { offeredWords } from '../../../views/narration/action.ts';
import { settleLabel } from './settle-label.ts';

export const moveInWords = (run: Run, { move, in: world }: KnownMove): string =>
  move.kind === 'settle'
    ? settleLabel(run)
    : offeredWords(run.protocol, world, move).imperative.replace(/: (?=tells |says )/, ' that ');
