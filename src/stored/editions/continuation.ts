/**
 * Replays links such as `five-servers~197`, in which releases up to 0.10.0 continued the home page's run. Only the
 * two leaders keep their roles there, so the figures' labels are left out.
 */
import { act, forkRun, latest, type Run, tick } from '../../simulator/drivers/run.ts';
import { leadersOf } from '../../engine/facts.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { NodeId, World } from '../../engine/world.ts';
import type { PriorRun, Lesson } from '../../course/lesson/lesson.ts';
import { playLesson } from '../../course/lesson/playback/playback.ts';
import { withNodesRenamed } from '../../course/lesson/playback/rename-nodes.ts';

/** The most events to wait for a new leader. */
const MAX_EVENTS = 400;

/** The run encoded in an id, if any. Its actions are not validated here. */
function priorRunIn(id: string): PriorRun | undefined {
  const [, at, userActions = ''] = /^[^~]*~(\d{1,6})(?:~(.*))?$/.exec(id) ?? [];
  return at === undefined ? undefined : { at: Number(at), userActions };
}

/** The nodes by role: the leader, its successor if it crashed now, then the rest. */
function nodesByRole(run: Run, at: number): readonly NodeId[] | undefined {
  const { protocol } = run;
  const what = forkRun(run, at, 1);
  const { world } = latest(what);
  const first = firstLeaderIn(protocol, world);
  if (first === undefined) return undefined;
  act(what, { kind: 'crash', node: first });
  let next: NodeId | undefined;
  for (let i = 0; i < MAX_EVENTS && next === undefined; i++) {
    tick(what);
    next = firstLeaderIn(protocol, latest(what).world);
  }
  if (next === undefined) return undefined;
  const { ids } = world.setup.cluster;
  const around = [...ids.slice(ids.indexOf(first)), ...ids.slice(0, ids.indexOf(first))];
  return [first, next, ...around.filter((id) => id !== first && id !== next)];
}

const firstLeaderIn = ({ facts }: Protocol, world: World): NodeId | undefined =>
  leadersOf(facts, world)[0]?.id;

/** Continues from the run encoded in `id` if possible; otherwise returns the original lesson. */
export function continuationOf(id: string, lesson: Lesson, protocol: Protocol): Lesson {
  const priorRun = priorRunIn(id);
  if (!priorRun) return lesson;
  const prior = playLesson({ ...lesson, priorRun, steps: [] }, protocol);
  if (prior.problems.length > 0) return lesson;
  const own = playLesson(lesson, protocol);
  const from = nodesByRole({ protocol, branch: own.branch }, own.stops[0]?.from ?? 0);
  const to = nodesByRole({ protocol, branch: prior.branch }, priorRun.at);
  if (!from || !to) return lesson;
  const steps = lesson.steps.map((step) => ({
    ...step,
    blocks: step.blocks.filter(({ kind }) => kind !== 'figure'),
  }));
  const continued: Lesson = {
    ...withNodesRenamed({ ...lesson, steps }, new Map(from.map((name, i) => [name, to[i]!]))),
    id: lesson.id + id.slice(id.indexOf('~')),
    cluster: lesson.cluster,
    priorRun,
  };
  return playLesson(continued, protocol).problems.length === 0 ? continued : lesson;
}
