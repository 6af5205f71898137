/** Links to the lab, at the moment that a lesson shows. Two runs get a link each. */
import { type ComponentType, type ReactElement, type ReactNode, useMemo } from 'react';
import { ENGINE_REVISION } from '../../../course/compat/revision.ts';
import { RECORDED_RUN, writeRecordedRun } from '../../../playback/lab/recorded-run.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import type { Player } from '../../../playback/player/player.ts';
import { shownBeside } from '../../../playback/player/shown-beside.ts';

export interface ContinueInLabProps {
  readonly lessonPlayer: LessonPlayer;
  /** Continues from the end of the lesson instead. */
  readonly isAtEnd?: boolean;
  readonly Link: ComponentType<{ readonly href: string; readonly children: ReactNode }>;
}

function addressOf(player: Player, index: number): string {
  return writeRoute({
    page: 'lab',
    protocol: player.protocol.id,
    scenario: '',
    options: `${RECORDED_RUN}:${writeRecordedRun(player.run().branch, index)}`,
    userActions: '',
    rev: String(ENGINE_REVISION),
  });
}

export function ContinueInLab({ lessonPlayer, isAtEnd, Link }: ContinueInLabProps): readonly ReactElement[] {
  const { player, lesson, playback } = lessonPlayer;
  const beside = shownBeside(lessonPlayer, isAtEnd ? lesson.steps.at(-1) : undefined);
  const links = useMemo(() => {
    const last = playback.stops.at(-1)!;
    const left = addressOf(player, isAtEnd ? last.to : player.moment().index);
    if (!beside) return [{ href: left, label: 'Continue in the lab' }];
    return [
      { href: left, label: 'Continue the left run in the lab' },
      {
        href: addressOf(beside, isAtEnd ? last.beside!.to : beside.moment().index),
        label: 'Continue the right run in the lab',
      },
    ];
  }, [player, beside, playback, isAtEnd]);
  return links.map(({ href, label }) => (
    <Link key={label} href={href}>
      {label}
    </Link>
  ));
}
