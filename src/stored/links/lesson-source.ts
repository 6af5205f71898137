/** The interface through which compatibility code loads lessons. */
import type { Protocol } from '../../engine/protocol.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';

/** Loads lessons and protocols by id. */
export interface LessonSource {
  readonly lesson: (id: string) => Promise<Lesson | undefined>;
  readonly protocol: (id: string) => Promise<Protocol | undefined>;
}
