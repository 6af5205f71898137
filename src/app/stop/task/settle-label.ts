/** Names the move that lets the run settle. A lesson's first screen needs it, but not the words for the other moves. */
import { advancesRounds } from '../../../course/lesson/task/moves.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';

export const settleLabel = (run: Run): string =>
  advancesRounds(run.protocol, latest(run).world) ? 'Run all rounds' : 'Deliver all messages';
