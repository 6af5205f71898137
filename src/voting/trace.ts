/**
 * A run up to one moment, as compressed text. Phones replay it instead of loading the lesson, which holds the
 * answers, the notes and the rest of the run.
 */
import { act, type Run, startRun } from '../drivers/run.ts';
import { compressJson, decompressJson, type Format } from '../encoding/deflate.ts';
import type { Action } from '../engine/action.ts';
import type { Protocol } from '../engine/protocol.ts';
import type { NetworkSettings } from '../engine/world.ts';
import type { ClusterSpec } from '../lesson/lesson.ts';
import { setupOfLesson } from '../lesson/playback/setup.ts';
import type { Moment } from '../timeline/timeline.ts';
import { MAX_TRACE_LENGTH } from './messages.ts';

const MAX_EVENTS = 3000;
const FORMAT: Format = { alphabet: 'standard', maxBytes: 1_000_000 };

interface Trace {
  readonly protocol: string;
  readonly cluster: ClusterSpec;
  readonly network: NetworkSettings;
  readonly events: readonly (readonly [Action, by: Moment['by'], at: number])[];
}

/** Empty if the run is too long to send. */
export function writeTrace({ protocol, branch: { moments } }: Run, index: number): string {
  if (index > MAX_EVENTS) return '';
  const { cluster, seed, options, network, held, timeouts } = moments[0]!.world.setup;
  const trace: Trace = {
    protocol: protocol.id,
    cluster: { nodes: cluster.ids, clients: [], seed, options, timers: held ? 'held' : 'run', timeouts },
    network,
    events: moments.slice(1, index + 1).map(({ action, by, world }) => [action!, by, world.now]),
  };
  const text = compressJson(trace, FORMAT);
  return text.length > MAX_TRACE_LENGTH ? '' : text;
}

/** Rejects if the trace is malformed: the setup is checked like a lesson's, and the engine checks each action. */
export async function readTrace(
  text: string,
  load: (id: string) => Promise<Protocol | undefined>,
): Promise<Run> {
  const { protocol: id, cluster, network, events } = decompressJson(text, FORMAT) as Trace;
  const protocol = await load(id);
  if (!protocol || events.length > MAX_EVENTS) throw new Error('the trace cannot be played');
  const setup = setupOfLesson({ id, cluster }, protocol, (_line, _column, message) => {
    throw new Error(message);
  });
  const run = startRun(protocol, { ...setup, network });
  for (const event of events) act(run, ...event);
  return run;
}
