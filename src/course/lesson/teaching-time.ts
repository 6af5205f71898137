/** How long a class needs for some steps. Lessons, demonstrations and lectures are all planned by this. */
import type { Block, Step } from './lesson.ts';
import { stopOutlinesOf } from './stops.ts';

const SECONDS = { stop: 30, question: 45, move: 20, shortestAttack: 90, replay: 30 } as const;

/** What a block takes beyond the time of its stop. */
function extraSeconds(block: Block): number {
  if (block.kind === 'predict') return SECONDS.question;
  if (block.kind !== 'challenge') return 0;
  const attack = Math.max(SECONDS.shortestAttack, SECONDS.move * block.solution.length);
  return attack + (block.rule ? SECONDS.replay : 0);
}

export const teachingSeconds = (steps: readonly Step[]): number =>
  SECONDS.stop * steps.flatMap(stopOutlinesOf).length +
  steps.flatMap(({ blocks }) => blocks).reduce((sum, block) => sum + extraSeconds(block), 0);
