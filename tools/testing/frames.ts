/** Opens a frame's address as the page does, and works through a lesson as a student does. */
import { vi } from 'vitest';
import { loadLesson } from '../../src/app/course/load-lesson.ts';
import type { LessonRoute } from '../../src/stored/links/open-lesson.ts';
import { readEmbedParams } from '../../src/features/teach/embed/address.ts';
import type { EmbeddedProgress } from '../../src/features/teach/embed/embedded-view.ts';
import { type LessonFrame, lessonFrame } from '../../src/features/teach/embed/lesson-frame.ts';
import { readRoute } from '../../src/playback/links/route.ts';
import type { LessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { restoreFrameLink } from '../../src/stored/links/restore-link.ts';

const ignore = (): void => undefined;

/** `state` is what the host has saved. */
export async function openFrame(address: string, state?: unknown): Promise<LessonFrame> {
  vi.stubGlobal('document', { documentElement: { dataset: { embed: 'splice' } } });
  const params = readEmbedParams(`https://example.org/${address}`);
  const wanted = readRoute(new URL(params.address).hash) as LessonRoute;
  const { loaded, route } = (await loadLesson(await restoreFrameLink(wanted, params)))!;
  const frame = lessonFrame(loaded, route as LessonRoute, params);
  const { embedded } = frame;
  embedded.listen(ignore, ignore);
  const data: unknown = JSON.parse(JSON.stringify(state ?? null));
  if (data !== null) embedded.put((embedded.read(data) ?? (await embedded.migrate(data)))!);
  return frame;
}

/** Where a host's `goto` leads. Undefined if it is refused. */
export async function goTo(
  { embedded }: LessonFrame,
  step: string,
  beat = 0,
): Promise<EmbeddedProgress | undefined> {
  if (!embedded.goTo(step, beat, 0)) await embedded.loadStop!(step, beat);
  return embedded.goTo(step, beat, 0) ? embedded.progress() : undefined;
}

/** Visits every stop, and chooses the correct options. */
export function answerAll(lessonPlayer: LessonPlayer): void {
  lessonPlayer.go(0);
  lessonPlayer.store.setState({ picks: {} });
  for (const stop of lessonPlayer.playback.stops.keys()) {
    lessonPlayer.go(stop);
    for (const [i, { right }] of lessonPlayer.openQuestion()?.prediction.options.entries() ?? [])
      if (right) lessonPlayer.pick(i);
  }
}
