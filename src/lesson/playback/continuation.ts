/** Adapts a lesson to continue from the user's own run, renaming nodes to match their roles there. */
import { act, forkRun, latest, type Run, tick } from '../../drivers/run.ts';
import { leadersOf } from '../../engine/facts.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { continuationId, priorRunIn, leaderIn } from './prior-run.ts';
import type { PriorRun, Lesson } from '../lesson.ts';
import { playLesson } from './playback.ts';
import { checkClaims } from '../checks/check-claims.ts';
import { withNodesRenamed } from './rename-nodes.ts';

/** The most events to wait for a new leader. */
const MAX_EVENTS = 400;

/** Enough events for a round of heartbeats, after which every follower has drawn a new timeout. */
export const ROUND = 13;

/** How many moments, a round apart, are tried. In the first lesson, about every second one has a rival candidate. */
const ATTEMPTS = 12;

/** The nodes by role: the leader, its successor if it crashed now, then the rest. */
function nodesByRole(run: Run, at: number): readonly NodeId[] | undefined {
  const { protocol } = run;
  const what = forkRun(run, at, 1);
  const { world } = latest(what);
  const first = leaderIn(protocol, world);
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

/** `mine` are the nodes by role in the lesson's own run. */
function adaptedTo(
  lesson: Lesson,
  protocol: Protocol,
  mine: readonly NodeId[],
  priorRun: PriorRun,
): Lesson | 'unplayable' | 'untrue' {
  const bare = { ...lesson, priorRun, steps: [] };
  const theirs = playLesson(bare, protocol);
  if (theirs.problems.length > 0) return 'unplayable';
  const others = nodesByRole({ protocol, branch: theirs.branch }, priorRun.at);
  if (!others) return 'unplayable';
  const adapted = {
    ...withNodesRenamed(lesson, new Map(mine.map((name, i) => [name, others[i]!]))),
    id: continuationId(lesson.id, priorRun),
    priorRun,
  };
  return checkClaims(adapted, protocol).problems.length === 0 ? adapted : 'untrue';
}

/**
 * The adapted lesson, or undefined if it cannot be played. If the timeouts of that moment make a claim fail, as a
 * split vote does, the user's run goes on a little longer first.
 */
export function continueFrom(lesson: Lesson, protocol: Protocol, priorRun: PriorRun): Lesson | undefined {
  const own = playLesson(lesson, protocol);
  const mine = nodesByRole({ protocol, branch: own.branch }, own.stops[0]?.from ?? 0);
  if (!mine) return undefined;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const adapted = adaptedTo(lesson, protocol, mine, { ...priorRun, at: priorRun.at + attempt * ROUND });
    if (adapted === 'unplayable') break;
    if (adapted !== 'untrue') return adapted;
  }
  return undefined;
}

/** Continues from the run encoded in `id` if possible; otherwise returns the original lesson. */
export function continuationOf(id: string, lesson: Lesson, protocol: Protocol): Lesson {
  const priorRun = priorRunIn(id);
  return (priorRun && continueFrom(lesson, protocol, priorRun)) ?? lesson;
}
