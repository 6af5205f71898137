/** What Parley keeps of each release: the ids and action scripts of its lessons, without their text. */
import type { World } from '../../engine/world.ts';
import type { ActionBlock } from '../lesson/ids/action-script.ts';
import { digest } from '../lesson/ids/digest.ts';
import type { Lesson } from '../lesson/lesson.ts';

export interface ReleasedStop {
  /** Absent in 4cb0802, whose stops no link can name. */
  readonly id?: string;
  readonly actions: readonly ActionBlock[];
  /** The index of the moment that the stop showed. */
  readonly moment: number;
  /** The `trafficHash` of that moment. */
  readonly traffic: string;
  /** The id of the question that the stop asked. */
  readonly asks?: string;
}

export interface ReleasedQuestion {
  readonly id: string;
  /** Its index among the blocks of its step, which records without ids use as its key. */
  readonly block: number;
  readonly options: readonly string[];
  /** Indexes of the correct options. */
  readonly correct: readonly number[];
}

export interface ReleasedStep {
  readonly id: string;
  readonly show: readonly string[];
  /** The step's viewpoint. */
  readonly eyes?: string;
  readonly setup: readonly ActionBlock[];
  readonly stops: readonly ReleasedStop[];
  readonly questions: readonly ReleasedQuestion[];
}

export interface ReleasedLesson extends Pick<Lesson, 'id' | 'protocol' | 'cluster' | 'beside'> {
  readonly script: string;
  readonly steps: readonly ReleasedStep[];
}

/**
 * A hash of the time, the nodes that are up and the messages sent and in flight. It leaves out node state and message
 * contents, so that renaming a field does not look like a change of behavior.
 */
export const trafficHash = (worlds: readonly World[]): string =>
  digest(
    JSON.stringify(
      worlds.map(({ now, nodes, inFlight }) => [
        now,
        nodes.map(({ up, sent }) => [up, sent]),
        inFlight.map(({ id, endsAt }) => [id, endsAt]),
      ]),
    ),
    4,
  );
