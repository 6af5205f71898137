/** Types for the course catalog and for loading bundled lessons. */
import type { Lesson, Level } from '../lesson.ts';
import type { Topic, LearningPath } from './topics.ts';
import type { SystemPicture } from '../picture.ts';

/** A lesson's summary on the course map. */
export interface LessonCard {
  readonly id: string;
  readonly title: string;
  readonly topic: string;
  readonly level: Level;
  readonly minutes: number;
  /** Its learning objective. */
  readonly objective: string;
  /** The ids of its prerequisites. */
  readonly after: readonly string[];
  /** How many main steps it has. */
  readonly steps: number;
  /** It is off the course list, and never recommended. */
  readonly isSpecialist?: true;
}

/** How to load a lesson, with the name of its first picture. Keep it small: every visitor downloads the whole list. */
export interface LessonEntry {
  readonly protocol: string;
  readonly load: () => Promise<{ readonly lesson: Lesson; readonly picture?: SystemPicture }>;
}

/** A topic and its lessons, in order; a topic may have none yet. */
export interface CourseTopic extends Omit<Topic, 'lessons' | 'specialist'> {
  readonly lessons: readonly LessonCard[];
  /** It comes from the site owner's project. */
  readonly isAdded?: true;
}

/** The structure of the course. */
export interface CoursePlan {
  readonly topics: readonly CourseTopic[];
  readonly learningPaths: readonly LearningPath[];
}
