/** Names a move of a task. */
import { advancesRounds, type KnownMove } from '../../../../course/lesson/task/moves.ts';
import { latest, type Run } from '../../../../simulator/drivers/run.ts';
import { offeredWords } from '../../../../views/narration/action.ts';

export const settleLabel = (run: Run): string =>
  advancesRounds(run.protocol, latest(run).world) ? 'Run all rounds' : 'Deliver all messages';

export const moveInWords = (run: Run, { move, in: world }: KnownMove): string =>
  move.kind === 'settle'
    ? settleLabel(run)
    : offeredWords(run.protocol, world, move).imperative.replace(/: (?=tells |says )/, ' that ');
