/** Loads the protocols that a lesson needs. */
import type { Protocol } from '../../engine/protocol.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { openingFocus } from '../../course/lesson/opening-focus.ts';
import type { SecondRun } from '../../playback/player/lesson-player.ts';
import { bareProtocol, protocolCalled } from '../../protocols/index.ts';
import { withFigure } from '../workbench/NetworkFigure.tsx';

/** A lesson and the protocols it plays. */
export interface LoadedLesson {
  readonly lesson: Lesson;
  readonly protocol: Protocol;
  readonly beside: SecondRun | undefined;
}

/** Loads a protocol and its figure. */
export const loadWithFigure = async (id: string): Promise<Protocol | undefined> =>
  withFigure(await protocolCalled(id));

/** Loads a protocol without the parts that only the lab needs. */
export const loadForLesson = async (id: string): Promise<Protocol | undefined> =>
  withFigure(await bareProtocol(id));

export const loadForHome = async (id: string): Promise<Protocol | undefined> =>
  withFigure(await bareProtocol(id), { focus: 'logs' });

/** Loads the protocols of the main run and the second run, and the picture with which the lesson begins. */
export async function withRuns(lesson: Lesson): Promise<LoadedLesson | undefined> {
  const first = { focus: openingFocus(lesson) };
  const ids = [lesson.protocol, ...(lesson.beside ? [lesson.beside.protocol] : [])];
  const [protocol, second] = await Promise.all(
    ids.map(async (id) => withFigure(await bareProtocol(id), first)),
  );
  return protocol && { lesson, protocol, beside: second && { protocol: second } };
}
