/** Tells the room which moves it may suggest in a challenge whose author has written no details. */
import type { MoveKind } from '../../../course/lesson/lesson.ts';
import type { OpenTask } from '../../../course/lesson/task/task.ts';
import { displayName } from '../../../engine/view-model.ts';
import { latest } from '../../../simulator/drivers/run.ts';

/** `who` is the nodes that it is limited to, and the second argument the timers or commands. Next runs the rounds, so `settle` is no suggestion. */
const PHRASES: Readonly<Record<MoveKind, (who: string | undefined, timers?: string) => string | undefined>> =
  {
    deliver: () => 'deliver messages',
    drop: () => 'drop messages',
    duplicate: () => 'duplicate messages',
    crash: (who = 'a node') => `crash ${who}`,
    restart: (who = 'a node') => `restart ${who}`,
    timeout: (who, timers) =>
      `fire ${withArticle(timers ? `${timers} timer` : 'timer')}${who ? ` at ${who}` : ''}`,
    ask: (who) => `make a request${who ? ` at ${who}` : ''}`,
    tell: (who, verbs) => `give ${verbs ? `the command ${verbs}` : 'a command'}${who ? ` to ${who}` : ''}`,
    cut: () => 'cut or heal the network',
    turn: (who = 'a node') => `make ${who} lie`,
    forge: () => 'forge or change messages',
    settle: () => undefined,
    pause: (who = 'a node') => `pause ${who}`,
    clock: (who = 'a node') => `change the clock of ${who}`,
    disk: (who = 'a node') => `change the disk of ${who}`,
    slow: () => 'slow a link down',
    switch: () => 'switch a rule',
  };

const withArticle = (words: string): string => `${/^[aeiou]/i.test(words) ? 'an' : 'a'} ${words}`;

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
    return PHRASES[kind](whole ? withArticle(whole) : either(nodes), either(timers)) ?? [];
  });
  const last = phrases.pop();
  if (last === undefined) return '';
  return phrases[0] ? `You may ${phrases.join(', ')}, or ${last}.` : `You may only ${last}.`;
}
