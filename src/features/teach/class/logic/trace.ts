/**
 * A run up to one moment, as compressed text. Phones replay it instead of loading the lesson, which holds the
 * answers, the notes and the rest of the run.
 */
import * as v from 'valibot';
import { act, type Run, startRun } from '../../../../simulator/drivers/run.ts';
import { compressJson, decompressJson, type Format } from '../../../../course/encoding/deflate.ts';
import type { Action } from '../../../../engine/action.ts';
import type { Protocol, WeakeningLabel } from '../../../../engine/protocol.ts';
import type { NetworkSettings } from '../../../../engine/world.ts';
import type { ClusterSpec, Lesson } from '../../../../course/lesson/lesson.ts';
import { setupOfLesson } from '../../../../course/lesson/playback/setup.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { hideMarks } from '../../../../playback/player/hide-marks.ts';
import { MAX_TRACE_LENGTH } from './messages.ts';
import { weakeningsIn } from '../../../../engine/weakenings.ts';
import { lessonProtocol } from '../../../../course/lesson/playback/lesson-protocol.ts';

const MAX_EVENTS = 3000;
const FORMAT: Format = { alphabet: 'standard', maxBytes: 1_000_000 };

const labelsSchema = v.optional(v.array(v.object({ ids: v.array(v.string()), text: v.string() })));
const hiddenSchema = v.optional(v.array(v.string()));
const scenerySchema = v.optional(v.literal('valley'));

interface Trace {
  readonly protocol: string;
  readonly cluster: ClusterSpec;
  readonly network: NetworkSettings;
  readonly events: readonly (readonly [Action, by: Moment['by'], at: number])[];
  /** Only those that apply now, because the others tell what the lesson will do. */
  readonly labels?: readonly WeakeningLabel[];
  readonly scenery?: Lesson['scenery'];
  /** The marks and properties that the lesson has not introduced yet. */
  readonly hidden?: readonly string[] | undefined;
  /** What the figure points at. It travels here because a released class server refuses any new field beside the trace. */
  readonly picture?: unknown;
  /** The challenge that begins where the run ends. */
  readonly challenge?: unknown;
}

/** Empty if the run is too long to send. */
export function writeTrace(
  { protocol, branch: { moments } }: Run,
  index: number,
  drawing: Pick<Trace, 'hidden' | 'picture' | 'labels' | 'challenge'> = {},
): string {
  if (index > MAX_EVENTS) return '';
  const { cluster, seed, options, network, held, timeouts } = moments[0]!.world.setup;
  const weakened = weakeningsIn(protocol, moments[index]!.world).map(({ id }) => id);
  const trace: Trace = {
    protocol: protocol.id,
    cluster: { nodes: cluster.ids, clients: [], seed, options, timers: held ? 'held' : 'run', timeouts },
    network,
    events: moments.slice(1, index + 1).map(({ action, by, world }) => [action!, by, world.now]),
    labels: protocol.weakeningLabels?.filter(({ ids }) => ids.every((id) => weakened.includes(id))) ?? [],
    scenery: protocol.lessonScenery,
    ...drawing,
  };
  const text = compressJson(trace, FORMAT);
  return text.length > MAX_TRACE_LENGTH ? '' : text;
}

/** Rejects if the trace is malformed: the setup is checked like a lesson's, and the engine checks each action. */
export async function readTrace(
  text: string,
  load: (id: string) => Promise<Protocol | undefined>,
): Promise<Run> {
  const {
    protocol: id,
    cluster,
    network,
    events,
    labels,
    scenery,
    hidden,
  } = decompressJson(text, FORMAT) as Trace;
  const protocol = await load(id);
  if (!protocol || events.length > MAX_EVENTS) throw new Error('the trace cannot be played');
  const setup = setupOfLesson({ id, cluster }, protocol, (_line, _column, message) => {
    throw new Error(message);
  });
  const choices = { weakened: v.parse(labelsSchema, labels), scenery: v.parse(scenerySchema, scenery) };
  const shown = hideMarks(lessonProtocol(protocol, choices), v.parse(hiddenSchema, hidden));
  const run = startRun(shown, { ...setup, network });
  for (const event of events) act(run, ...event);
  return run;
}

/** The challenge of a trace, not yet validated. */
export const challengeInTrace = (text: string): unknown => (decompressJson(text, FORMAT) as Trace).challenge;

/** The picture of a trace, not yet validated. It is optional. */
export const pictureInTrace = (text: string): unknown => (decompressJson(text, FORMAT) as Trace).picture;
