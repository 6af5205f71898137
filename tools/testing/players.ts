/** What tests ask of a lesson player. */
import { fingerprintOf } from '../../src/engine/fingerprint.ts';
import type { LessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { isOffScript } from '../../src/playback/player/position.ts';
import { shownBeside } from '../../src/playback/player/shown-beside.ts';
import { setAudience } from '../../src/app/stop/audience.ts';
import { prepareWhatIfs } from '../../src/playback/player/what-if.ts';
import type { Audience } from '../../src/playback/player/lesson-player-types.ts';

/** Whether the figure shows a scripted moment of the current stop. */
export function isOnScript(lessonPlayer: LessonPlayer): boolean {
  const state = lessonPlayer.player.store.getState();
  const { from, to } = lessonPlayer.figureRun() ?? lessonPlayer.currentStop();
  return !isOffScript(state) && state.current === 0 && state.index >= Math.min(from, to) && state.index <= to;
}

/** What is on screen. It is read from the simulated moments, and not from the position that should describe them. */
export function onScreen(lessonPlayer: LessonPlayer): object {
  const { stopIndex, runNumber, mode, invitation } = lessonPlayer.store.getState();
  const runs = [lessonPlayer.player, shownBeside(lessonPlayer)].map((player) => {
    if (!player) return undefined;
    const { index, world, broken } = player.moment();
    const state = fingerprintOf({ ...world, setup: undefined });
    return {
      index,
      state,
      violated: broken.map(({ property }) => property),
      why: player.store.getState().why,
    };
  });
  return {
    stopIndex,
    runNumber,
    stage: lessonPlayer.player.position().stage?.name,
    mode,
    move: invitation?.from,
    runs,
  };
}

/** Gives the player its audience, and waits for what its what-ifs need. */
export async function playFor(lessonPlayer: LessonPlayer, audience: Audience): Promise<void> {
  if (audience !== 'nobody') setAudience(lessonPlayer, audience);
  await prepareWhatIfs(lessonPlayer);
}
