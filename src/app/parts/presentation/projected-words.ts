/** Which words stand above a stop's picture. The projector and the phones show the same. */
import { type Inline, plain, plainProse, ruleHeading } from '../../../course/lesson/lesson.ts';
import type { LiveStopView } from '../stop/live-stop-view.ts';
import { ASK_FOR_FIX, type TaskSentence, taskWords } from '../stop/task/task-words.ts';
import { allowedMovesInWords } from './allowed-moves.ts';

export interface ProjectedWords {
  /** The stop's text is shown, because it has no headline or the presenter has asked for the text. */
  readonly hasProse: boolean;
  readonly headline: readonly Inline[] | undefined;
  /** The sentence that invites a move. */
  readonly move: string | undefined;
  readonly challenge?: {
    /** What the last move did. */
    readonly news: readonly TaskSentence[];
    /** What one must know at the start, and at a win the reason for it. */
    readonly details: readonly TaskSentence[];
    /** The goal or the rule, below the picture. */
    readonly aim: readonly TaskSentence[];
    /** The moves that the room may suggest. Empty while it may suggest none. */
    readonly allowed: string;
  };
}

export function projectedWords(view: LiveStopView, showsText: boolean): ProjectedWords {
  const { headline, lead, move, isExplained } = view;
  if (isExplained) return { hasProse: false, headline: undefined, move: undefined };
  const hasProse = showsText || !headline;
  const scene = view.player.task();
  if (view.challenge && scene) {
    const { text, more, why, rule } = view.challenge;
    const { playing, notice } = view.player.store.getState();
    const { state, news } = taskWords(scene, playing);
    const stage = scene.at.stage.name;
    const isStart = news.length === 0 && stage === 'attempt' && notice === undefined;
    const stated = rule ? [ruleHeading(rule), rule.text] : [];
    const aims: Readonly<Record<typeof state, readonly TaskSentence[]>> = {
      open: [stage === 'retry' ? 'Try again:' : 'Challenge:', text],
      'dead-end': ['Dead end.', 'Go back a move.'],
      solved: rule && stage !== 'retry' ? [ASK_FOR_FIX] : [],
      replayed: stated,
      held: stated,
    };
    return {
      hasProse: hasProse && isStart,
      headline: isStart && !hasProse ? headline : undefined,
      move: undefined,
      challenge: {
        news: notice !== undefined ? [notice] : news.length === 0 && stage === 'retry' ? stated : news,
        details: isStart ? [more] : state === 'solved' && stage !== 'retry' ? [why] : [],
        aim: aims[state],
        allowed: state === 'open' && stage !== 'solution' ? allowedMovesInWords(scene.challenge.weak) : '',
      },
    };
  }
  // A headline tells how a move ends, so it waits for that, unless it is also the text that leads up to the move.
  const isDue = !hasProse && (!move || plain(headline) === plainProse(lead));
  return { hasProse, headline: isDue ? headline : undefined, move: move?.sentence };
}
