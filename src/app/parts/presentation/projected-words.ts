/** Which words stand above a stop's picture. The projector and the phones show the same. */
import { type Inline, plain, plainProse, ruleHeading } from '../../../course/lesson/lesson.ts';
import type { LiveStopView } from '../stop/live-stop-view.ts';
import { ASK_FOR_FIX, type TaskSentence, taskWords } from '../stop/task/task-words.ts';

export interface ProjectedWords {
  /** The stop's text is shown, because it has no headline or the presenter has asked for the text. */
  readonly hasProse: boolean;
  readonly headline: readonly Inline[] | undefined;
  /** The sentence that invites a move. */
  readonly move: string | undefined;
  /** In a challenge, the news of the last move, and then its goal or its rule. */
  readonly challenge?: readonly (readonly TaskSentence[])[];
}

export function projectedWords(view: LiveStopView, showsText: boolean): ProjectedWords {
  const { headline, lead, move, isExplained } = view;
  if (isExplained) return { hasProse: false, headline: undefined, move: undefined };
  const hasProse = showsText || !headline;
  const scene = view.player.task();
  if (view.challenge && scene) {
    const { text, why, rule } = view.challenge;
    const { state, news } = taskWords(scene, view.player.store.getState().playing);
    const isStart = news.length === 0;
    const stated = rule ? [ruleHeading(rule), rule.text] : [];
    const aims: Readonly<Record<typeof state, readonly TaskSentence[]>> = {
      open: ['Challenge:', text],
      'dead-end': ['Dead end.', 'Go back a move.'],
      solved: rule ? [ASK_FOR_FIX] : ['Why:', why],
      replayed: stated,
      held: stated,
    };
    return {
      hasProse: hasProse && isStart,
      headline: isStart && !hasProse ? headline : undefined,
      move: undefined,
      challenge: [news, aims[state]],
    };
  }
  // A headline tells how a move ends, so it waits for that, unless it is also the text that leads up to the move.
  const isDue = !hasProse && (!move || plain(headline) === plainProse(lead));
  return { hasProse, headline: isDue ? headline : undefined, move: move?.sentence };
}
