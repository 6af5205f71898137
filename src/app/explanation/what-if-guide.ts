/** Guides a lesson's what-if: first the run up to its outcome, and then the repair that its explanation offers. */
import type { Action } from '../../engine/action.ts';
import { isRepair } from '../../playback/explanation/analysis/futures.ts';
import { lastAction, outcomeAt } from '../../playback/explanation/situation.ts';
import type { LessonPlayer, WhatIfGuide, WhatIfStep } from '../../playback/player/lesson-player-types.ts';
import type { Player } from '../../playback/player/player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { topicOf } from '../../playback/player/stop-topic.ts';
import { lastShared, type Moment } from '../../simulator/timeline/timeline.ts';
import { takeOffer } from './moves.ts';
import { playToOutcome, type PlayerOutcome, stretchAhead } from './play-to-outcome.ts';
import { reportingFailure } from './report-failure.ts';

interface Side extends PlayerOutcome {
  /** The user's last action. */
  readonly cause: Moment | undefined;
}

function sidesOf(lessonPlayer: LessonPlayer): readonly [Side, Side?] {
  const topic = topicOf(lessonPlayer);
  const sideOf = (player: Player): Side => {
    const { runs, index } = player.store.getState();
    const run = player.run();
    const start = lastShared(run.branch, runs[0]!.branch);
    const cause = lastAction(run.branch, start, index);
    const { hidden } = player.protocol.viewModel;
    return {
      player,
      cause,
      outcome: cause && reportingFailure(() => outcomeAt({ run, index, start, hidden, topic }), cause),
    };
  };
  const beside = shownBeside(lessonPlayer);
  return beside ? [sideOf(lessonPlayer.player), sideOf(beside)] : [sideOf(lessonPlayer.player)];
}

/** Nothing follows a repair, and no offer follows one like it, so that Next always comes to an end. */
const mayFollow = (cause: Moment, actions: readonly Action[]): boolean =>
  !isRepair(cause) && actions.every(({ kind }) => kind !== cause.action!.kind);

function nextStepOf(lessonPlayer: LessonPlayer): WhatIfStep {
  const sides = sidesOf(lessonPlayer).filter((side) => side !== undefined);
  if (sides.some(stretchAhead)) return { kind: 'outcome' };
  // An offer to go back in time would be another what-if, and is left to the user.
  const side = sides.find(({ cause, outcome }) => {
    const offer = outcome?.offer;
    return offer && offer.from === undefined && mayFollow(cause!, offer.actions);
  });
  if (!side || lessonPlayer.store.getState().audience !== 'class') return { kind: 'return' };
  return {
    kind: 'repair',
    label: side.outcome!.offer!.label,
    take: () => takeOffer(side.player, side.outcome!),
  };
}

export const WHAT_IF_GUIDE: WhatIfGuide = {
  playToOutcome: (lessonPlayer) => playToOutcome(...sidesOf(lessonPlayer)),
  nextStepOf,
};
