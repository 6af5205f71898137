/** Tells the room which moves it may suggest in a challenge whose author has written no details. */
import { TASK_MOVES } from '../../course/lesson/language/actions.ts';
import type { OpenTask } from '../../course/lesson/task/task.ts';
import { displayName } from '../../engine/view-model.ts';
import { withArticle } from '../../engine/words.ts';
import { latest } from '../../simulator/drivers/run.ts';

const either = (words: readonly string[]): string | undefined =>
  words.length < 2 ? words[0] : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;

export function allowedMovesInWords({ task: { only, targets }, run }: OpenTask): string {
  if (!only) return 'Any fault is allowed.';
  const { index, byKind } = latest(run).world.setup.cluster;
  const phrases = [...new Set(only)].flatMap((kind) => {
    const names = targets?.[kind] ?? [];
    const nodes = names.filter((name) => index.has(name));
    const timers = names
      .filter((name) => !index.has(name))
      .map((name) => displayName(run.protocol.viewModel, name));
    const [whole] = [...byKind].find(([, ids]) => ids.length > 1 && ids.join() === nodes.join()) ?? [];
    return TASK_MOVES[kind].phrase(whole ? withArticle(whole) : either(nodes), either(timers)) ?? [];
  });
  const last = phrases.pop();
  if (last === undefined) return '';
  return phrases[0] ? `You may ${phrases.join(', ')}, or ${last}.` : `You may only ${last}.`;
}
