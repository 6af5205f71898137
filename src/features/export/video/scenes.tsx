/** What a video shows: the projector's screen, with players of its own. */
import type { ReactElement } from 'react';
import type { Picture } from '../../../course/lesson/picture.ts';
import { attemptStatus } from '../../../course/lesson/task/task.ts';
import { type LessonPlayer, playRecording } from '../../../playback/player/lesson-player.ts';
import { createPlayers, type Player } from '../../../playback/player/player.ts';
import type { Track } from '../../../playback/player/position.ts';
import { HidesPointers } from '../../../views/panels/logs/hides-pointers.ts';
import { ProjectedRunSentence } from '../../../app/explanation/ProjectedRunSentence.tsx';
import { createPresentation } from '../../../app/presentation/presentation.ts';
import { PresentationScreen } from '../../../app/presentation/PresentationScreen.tsx';
import { setAudience } from '../../../app/stop/audience.ts';
import { Figure } from '../../../app/workbench/Figure.tsx';
import { NETWORK_ALONE } from '../../../app/workbench/figure-view.ts';
import { runShots, type Shots, stepShots, whatIfShots } from './shots.ts';

export interface VideoScene {
  readonly screen: ReactElement;
  /** The title stands beside the credit, for those who see nothing but the video. */
  readonly title: string;
  readonly player: Player;
  /** `ms` is the length of a frame in motion. */
  readonly shots: (ms: number) => Shots;
}

/** A step that can be filmed. */
export interface VideoStep {
  readonly id: string;
  readonly title: string;
  /** Opens a new player. Neighbors with the same function share one. */
  readonly open: () => LessonPlayer;
  /** The step's index in that player's lesson. */
  readonly step: number;
}

const ignore = (): void => undefined;

function projected(lessonPlayer: LessonPlayer, shots: VideoScene['shots']): VideoScene {
  const { player } = lessonPlayer;
  player.film(0);
  setAudience(lessonPlayer, 'class');
  const screen = (
    <PresentationScreen
      lessonPlayer={lessonPlayer}
      presentation={createPresentation()}
      selection={undefined}
      {...{ onSelect: ignore, onNext: ignore, onPoint: ignore }}
      isOriginal={false}
    />
  );
  return { screen, title: lessonPlayer.lesson.title, player, shots };
}

/** The attack with which the user has won the challenge on screen. */
function ownAttack({ player }: LessonPlayer): Track | undefined {
  const task = player.task();
  if (!task) return undefined;
  const { stage, tracks } = task.at;
  if ('attack' in stage) return stage.attack;
  const { solvedAt } = attemptStatus(task.challenge.weak, task.run.branch, tracks[0]!.index);
  return solvedAt === undefined ? undefined : tracks[0];
}

const copyOf = ({ lesson, playback, protocol }: LessonPlayer): LessonPlayer =>
  playRecording(lesson, playback, protocol);

export function stepsOf(shown: LessonPlayer): readonly VideoStep[] {
  const open = (): LessonPlayer => copyOf(shown);
  return shown.lesson.steps.map(({ id, title }, step) => ({ id, title, open, step }));
}

/** A challenge plays the attack that has won in `shown`, or else the lesson's. */
export function stepScenes(steps: readonly VideoStep[], shown?: LessonPlayer): readonly VideoScene[] {
  const attack = shown && ownAttack(shown);
  return [...new Set(steps.map(({ open }) => open))].map((open) => {
    const lessonPlayer = open();
    const own = steps.filter((one) => one.open === open);
    if (attack && own.some(({ step }) => step === shown.currentStop().step))
      lessonPlayer.store.setState({ classAttack: { stopIndex: shown.store.getState().stopIndex, attack } });
    return projected(lessonPlayer, function* (ms) {
      for (const { step } of own) yield* stepShots(lessonPlayer, step, ms);
    });
  });
}

export function whatIfScene(shown: LessonPlayer): VideoScene {
  const [lessonPlayer, at] = [copyOf(shown), shown.player.position()];
  return projected(lessonPlayer, (ms) => whatIfShots(lessonPlayer, at, ms));
}

export interface FilmedRun {
  /** One player, or two for runs side by side. */
  readonly players: readonly Player[];
  readonly titles: readonly [left: string, right: string] | undefined;
  /** The last moment of the script. */
  readonly start: number;
  /** The sentence until something happens. */
  readonly title: string;
  readonly focus: Picture | undefined;
}

export function runScene(
  { titles, start, title, focus, ...shown }: FilmedRun,
  range: readonly [number, number],
): VideoScene {
  const players = createPlayers(
    shown.players.map((one) => one.run()),
    {},
    [range[0], 0],
  );
  const [player, beside] = players as readonly [Player, Player?];
  const { workload, speed } = shown.players[0]!.store.getState();
  for (const { store } of players) store.setState({ workload });
  player.film(0);
  player.setSpeed(speed);
  player.seekIndex(range[0]);
  const screen = (
    <div className="video-run">
      {players.map((one, side) => (
        <ProjectedRunSentence
          key={side}
          player={one}
          start={side === 0 ? start : (one.run().branch.firstFork ?? start)}
          title={titles?.[side] ?? title}
        />
      ))}
      <div>
        <div
          className={
            beside ? 'presentation-magnified scaled presentation-two' : 'presentation-magnified scaled'
          }
        >
          <HidesPointers value>
            <Figure view={{ player, beside, titles, focus, show: NETWORK_ALONE }} isPresented />
          </HidesPointers>
        </div>
      </div>
    </div>
  );
  return { screen, title, player, shots: (ms) => runShots(player, start, range, ms) };
}

/** In ms. The scenes cannot be filmed afterward. */
export function lengthOf(scenes: readonly VideoScene[], ms: number): number {
  let length = 0;
  for (const { shots, player } of scenes) {
    for (const shot of shots(ms)) length += shot.ms;
    player.close();
  }
  return length;
}
