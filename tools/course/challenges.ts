/** The course's challenges, and random attempts at them. */
import { playLesson } from '../../src/course/lesson/playback/playback.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { taskOffers } from '../testing/task-offers.ts';
import type { OpenChallenge } from '../../src/course/lesson/task/challenge.ts';
import { repeatMove } from '../../src/course/lesson/task/moves.ts';
import { attemptStatus, attemptWith, type OpenTask } from '../../src/course/lesson/task/task.ts';
import { challengeOf } from '../../src/playback/player/challenge-runs.ts';
import { stopView } from '../../src/playback/player/stop-view.ts';
import { readClaim } from '../../src/course/lesson/language/claim-expression.ts';
import type { Dice } from '../testing/dice.ts';
import { forkRun, latest, type Run } from '../../src/simulator/drivers/run.ts';
import { allProtocols } from '../../src/protocols/index.ts';
import { lessonsOnFile } from './lessons-on-file.ts';
import { stepHref } from '../../src/app/course/step-link.ts';

const protocols = await allProtocols();

export interface CourseChallenge {
  /** `lesson/step`, followed by `/2` for the step's second round. */
  readonly id: string;
  readonly href: string;
  readonly lesson: Lesson;
  readonly stopIndex: number;
  readonly challenge: OpenChallenge;
  /** The next stop shows a run, and not a table or a row of quorums. */
  readonly leadsToRun: boolean;
}

export const courseChallenges = (): readonly CourseChallenge[] =>
  lessonsOnFile().flatMap(({ read }) => {
    const lesson = read();
    if (!lesson.steps.some(({ blocks }) => blocks.some(({ kind }) => kind === 'challenge'))) return [];
    const protocol = protocols[lesson.protocol]!;
    const { stops, branch } = playLesson(lesson, protocol, protocols[lesson.beside?.protocol ?? '']);
    return stops.flatMap((stop, stopIndex) => {
      const challenge = challengeOf(lesson, stop, { protocol, branch });
      const round = stops
        .slice(0, stopIndex + 1)
        .filter((one) => one.step === stop.step && one.challenge !== undefined).length;
      return challenge
        ? {
            id: `${lesson.id}/${lesson.steps[stop.step]!.id}${round > 1 ? `/${round}` : ''}`,
            href: stepHref(lesson, lesson.steps[stop.step]!, stop.stopNumber),
            lesson,
            stopIndex,
            challenge,
            leadsToRun:
              stopView(lesson, stops, { index: Math.min(stopIndex + 1, stops.length - 1) }).focus !==
              'argument',
          }
        : [];
    });
  });

/** Whether a claim holds at a moment, or else what is the case instead. Events count from moment `since`. */
export function holds(text: string, run: Run, index = latest(run).index, since = 0): boolean | string {
  const sides = [{ run: forkRun(run, index, 0), since }];
  const claim = readClaim(text, sides);
  return claim.ok ? claim.test(sides, sides) : claim.message;
}

export function diceOf(seed: number): Dice {
  let state = Math.imul(seed + 1, 0x9e3779b1) >>> 1 || 1;
  return (n) => Math.floor(((state = (state * 48271) % 2147483647) / 2147483647) * n);
}

/** Adds to `run` at most that many of the moves that the menus offer. It draws a kind of move first, so that a traitor's many lies do not crowd out the rest. */
export function randomAttempt(open: OpenTask, seed: number, most: number, run = attemptWith(open)): Run {
  const below = diceOf(seed);
  const pick = <T>(list: readonly T[]): T | undefined => list[below(list.length)];
  for (let i = 0; i < most && !attemptStatus(open, run.branch, latest(run).index).isOver; i++) {
    const { world } = latest(run);
    const moves = taskOffers(open, run, below);
    const kind = pick([...new Set(moves.map((one) => one.kind))]);
    const move = pick(moves.filter((one) => one.kind === kind));
    if (move) repeatMove(open, run, { in: world, move });
  }
  return run;
}
