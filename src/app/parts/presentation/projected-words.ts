/** Which words stand above a stop's picture. The projector and the phones show the same. */
import {
  type ChallengeBlock,
  type Inline,
  plain,
  plainProse,
  ruleHeading,
} from '../../../course/lesson/lesson.ts';
import { isUntouched, type TaskScene } from '../../../playback/player/task-transition.ts';
import type { LiveStopView } from '../stop/live-stop-view.ts';
import { ASK_FOR_FIX, type TaskSentence, type TaskWords, taskWords } from '../stop/task/task-words.ts';
import { allowedMovesInWords } from './allowed-moves.ts';

export interface ProjectedWords {
  /** The stop's text is shown, because it has no headline or the presenter has asked for the text. */
  readonly hasProse: boolean;
  readonly headline: readonly Inline[] | undefined;
  /** The sentence that invites a move. */
  readonly move: string | undefined;
  /** In a challenge, `news` says what the last move did. The rest stands below the picture. */
  readonly challenge?: ChallengeAim & { readonly news: readonly TaskSentence[] };
}

/** What the class should think about now. */
export interface ChallengeAim {
  /** The goal, the reason for a win, or the rule. */
  readonly aim: readonly TaskSentence[];
  /** The moves that the room may suggest, or a question for it. */
  readonly prompt: readonly TaskSentence[];
}

export function challengeAims(
  { text, more, why, rule }: ChallengeBlock,
  { challenge, at }: TaskScene,
): Readonly<Record<TaskWords['state'], ChallengeAim>> {
  const isRetry = at.stage.name === 'retry';
  const stated = { aim: rule ? [ruleHeading(rule), rule.text] : [], prompt: [] };
  return {
    open: {
      aim: [isRetry ? 'Try again:' : 'Challenge:', text],
      prompt: [allowedMovesInWords(challenge.weak), more],
    },
    'dead-end': { aim: ['Dead end.', 'Go back a move.'], prompt: [] },
    solved: isRetry ? stated : { aim: ['Why:', why], prompt: rule ? [ASK_FOR_FIX] : [] },
    replayed: stated,
    held: stated,
  };
}

export function projectedWords(view: LiveStopView, showsText: boolean): ProjectedWords {
  const { headline, lead, move, isExplained } = view;
  if (isExplained) return { hasProse: false, headline: undefined, move: undefined };
  const hasProse = showsText || !headline;
  const scene = view.player.task();
  if (view.challenge && scene) {
    const { playing, notice } = view.player.store.getState();
    const { state, news } = taskWords(scene, playing);
    const aims = challengeAims(view.challenge, scene);
    const isStart = isUntouched(scene) && notice === undefined;
    // A further attempt begins below the rule that it is up against.
    const latest = news.length === 0 && scene.at.stage.name === 'retry' ? aims.held.aim : news;
    return {
      hasProse: hasProse && isStart,
      headline: isStart && !hasProse ? headline : undefined,
      move: undefined,
      challenge: { ...aims[state], news: notice === undefined ? latest : [notice] },
    };
  }
  // A headline tells how a move ends, so it waits for that, unless it is also the text that leads up to the move.
  const isDue = !hasProse && (!move || plain(headline) === plainProse(lead));
  return { hasProse, headline: isDue ? headline : undefined, move: move?.sentence };
}
