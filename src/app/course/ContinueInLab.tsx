/** Links to the lab, at the moment that a lesson shows. Two runs get a link each. */
import { type ComponentType, type ReactElement, type ReactNode, useMemo } from 'react';
import { ENGINE_REVISION } from '../../playback/links/engine-revision.ts';
import { RECORDED_RUN, writeRecordedRun } from '../../playback/lab/recorded-run.ts';
import { writeRoute } from '../../playback/links/route.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { lastMainStop } from '../../course/lesson/stops.ts';

export interface ContinueInLabProps {
  readonly lessonPlayer: LessonPlayer;
  /** Continues from the end of the lesson instead. */
  readonly isAtEnd?: boolean;
  readonly Link: ComponentType<{ readonly href: string; readonly children: ReactNode }>;
}

function addressOf({ protocol, branch }: Run, index: number): string {
  return writeRoute({
    page: 'lab',
    protocol: protocol.id,
    scenario: '',
    options: `${RECORDED_RUN}:${writeRecordedRun(branch, index)}`,
    userActions: '',
    rev: String(ENGINE_REVISION),
  });
}

export function ContinueInLab({ lessonPlayer, isAtEnd, Link }: ContinueInLabProps): readonly ReactElement[] {
  const { player, lesson, protocol, playback } = lessonPlayer;
  const last = playback.stops.at(lastMainStop(lesson, playback.stops))!;
  const beside = isAtEnd
    ? !lesson.steps[last.step]!.hidesBeside && lessonPlayer.beside
    : shownBeside(lessonPlayer);
  const links = useMemo(() => {
    const left = isAtEnd
      ? addressOf({ protocol, branch: playback.branch }, last.to)
      : addressOf(player.run(), player.moment().index);
    if (!beside) return [{ href: left, label: 'Continue in the lab' }];
    return [
      { href: left, label: 'Continue the left run in the lab' },
      {
        href: addressOf(beside.run(), isAtEnd ? last.beside!.to : beside.moment().index),
        label: 'Continue the right run in the lab',
      },
    ];
  }, [player, beside, protocol, playback, last, isAtEnd]);
  return links.map(({ href, label }) => (
    <Link key={label} href={href}>
      {label}
    </Link>
  ));
}
