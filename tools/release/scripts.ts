/** What the snapshot records of a release's lessons: their ids, and what each stop showed. */
import type { PositionalLesson, PositionalStep } from '../../src/stored/ids/positional-ids.ts';
import { digest } from '../../src/course/lesson/ids/digest.ts';
import type { World } from '../../src/engine/world.ts';

export interface ReleasedStep extends PositionalStep {
  readonly stops: readonly (PositionalStep['stops'][number] & { readonly traffic: string })[];
}

export interface ReleasedLesson extends PositionalLesson {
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
