/** Chooses the messages that a lesson never draws, so that none appears or vanishes between a picture's motion and its rest. */
import { readFigure, stretchesOf } from '../../../course/lesson/figure/figure.ts';
import { picturedStop } from '../../../course/lesson/stops.ts';
import { targetOf } from '../../../playback/player/invited-move.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { type MessageRecord, messagesUpTo } from '../../../simulator/timeline/messages.ts';
import { FEW } from '../../../views/shared/arrows/token-shape.ts';
import { defaultSubject, hasEffect } from '../../../views/shared/subject/default-subject.ts';
import type { Marks } from '../../../views/shared/subject/marks.ts';

/** Ids start over when a run is reset, so a message is known by the moment of its sending too. */
const keyOf = ({ message, sent }: MessageRecord): string => `${sent.index} ${message.id}`;

/**
 * A message is left out if it is in flight when a figure names others, and never matters: no figure or move names it or a reply to it,
 * and its arrival changes nothing in the picture. Returns the ids for each stop.
 */
function leftOutAt(
  { lesson, playback: { stops, beside }, script }: LessonPlayer,
  side: number,
): readonly ReadonlySet<number>[] {
  const runs = beside ? [script.own, beside] : [script.own];
  const { viewModel } = runs[side]!.protocol;
  const [unnamed, wanted] = [new Set<string>(), new Set<string>()];
  const recordsAt = stops.map((stop) => {
    const stretch = stretchesOf(stop, runs)[side]!;
    const pictured = picturedStop(lesson.steps[stop.step]!, stops, stop);
    const figure = pictured.figure?.form === 'runs' ? undefined : pictured.figure;
    const named = figure && readFigure(figure, stretchesOf(pictured.stop, runs)).subjects[side];
    const all = messagesUpTo(stretch.branch, stretch.to);
    const flying = all.filter(({ ended }) => !ended);
    const ended = all.filter((record) => (record.ended?.index ?? 0) > stretch.from);
    const invited = side === 0 ? (stop.invitations ?? []).flatMap((move) => targetOf(move).messages) : [];
    // A few entries on their way are still part of the story.
    const isEntry = ({ message, sent }: MessageRecord): boolean =>
      flying.length <= FEW && viewModel.messageDisplay(message, sent.world).cells?.[0]?.epoch !== undefined;
    for (const record of [
      ...(named?.messages ?? []).flatMap((one) => [one, one.cause ?? one]),
      ...(named?.messages.length ? [] : defaultSubject(stretch, false).messages),
      ...ended.filter((one) => invited.includes(one.message.id) || hasEffect(one, stretch)),
      ...flying.filter(isEntry),
    ])
      wanted.add(keyOf(record));
    if (named) for (const record of flying) unnamed.add(keyOf(record));
    return [...ended, ...flying];
  });
  return recordsAt.map(
    (records) =>
      new Set(
        records.flatMap((one) => (unnamed.has(keyOf(one)) && !wanted.has(keyOf(one)) ? one.message.id : [])),
      ),
  );
}

const known = new WeakMap<LessonPlayer, readonly (readonly ReadonlySet<number>[])[]>();

/** Adds the choice to the marks of a stop that shows the lesson's own runs. */
export function withLeftOut(marks: Marks, lessonPlayer: LessonPlayer, stopIndex: number): Marks {
  if (!known.has(lessonPlayer))
    known.set(
      lessonPlayer,
      (lessonPlayer.playback.beside ? [0, 1] : [0]).map((side) => leftOutAt(lessonPlayer, side)),
    );
  const [first, second] = known.get(lessonPlayer)!.map((sets) => (id: number) => sets[stopIndex]!.has(id));
  return { ...marks, isLeftOut: first, beside: marks.beside && { ...marks.beside, isLeftOut: second } };
}
