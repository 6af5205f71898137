/** Explains where a run stands, without a forecast. That suits a user who schedules every message, as in a task. */
import { lacksQuorum } from '../../../simulator/checker/quorums/reach.ts';
import { act, forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import type { KeyEventKind } from '../../../engine/key-event.ts';
import { keyEventOf } from '../../../simulator/timeline/key-events.ts';
import { eventAt } from '../../../simulator/timeline/timeline.ts';
import { nodesIn } from '../../../views/shared/subject/marks.ts';
import { narrate } from '../../../views/narration/narration.ts';
import { hasDecided } from '../analysis/decided.ts';
import { waitingIn } from '../analysis/forecast.ts';
import { indexOfViolation } from '../analysis/outcome.ts';
import { blockageAt } from '../analysis/stall.ts';
import { pictureOf } from '../evidence-picture.ts';
import { explainOutcome } from './outcome.ts';
import { stallInWords } from './stall.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { explainViolation } from './violation.ts';
import type { Explanation } from '../explanation.ts';
import { asClause } from '../phrases.ts';

/** How many moments back the latest key event is sought. */
const LOOKBACK = 500;

/** What most likely stood in the way of a goal, least likely first. */
const OBSTACLES: readonly KeyEventKind[] = [
  'preempted',
  'refused',
  'elected',
  'proposed',
  'completed',
  'committed',
  'executed',
  'aborted',
  'decided',
  'chosen',
  'deleted',
];

/** The latest key event or, given a goal, the one that bears on it most. */
function tellingMoment(
  { protocol, branch }: Run,
  index: number,
  start: number,
  goal: string | undefined,
): number | undefined {
  const named = nodesIn(goal ?? '', branch.moments[index]!.world.setup.cluster.ids);
  const ranked = branch.moments
    .slice(Math.max(start, index - LOOKBACK) + 1, index + 1)
    .flatMap(({ index: at, history }) => {
      const key = keyEventOf(protocol.facts, eventAt(branch, at)!, history, branch.moments[at - 1]!.history);
      if (!key) return [];
      return {
        at,
        rank:
          goal === undefined
            ? 0
            : 2 * OBSTACLES.indexOf(key.kind) + Number(named.includes(key.subject ?? '')),
      };
    });
  return ranked.sort((a, b) => a.rank - b.rank).at(-1)?.at;
}

/** Where a task's moves have had no result yet, this is what they would lead to if the timers ran. */
function supposedOutcome(run: Run, index: number, start: number, hidden: readonly string[]): Explanation {
  const ahead = forkRun(run, index, run.branch.id);
  const cause = latest(ahead);
  if (cause.world.held) act(ahead, { kind: 'hold', held: false });
  const { kind, headline, reasons, safety } = explainOutcome({
    run: ahead,
    from: latest(ahead).index,
    start,
    cause,
    hidden,
  });
  return {
    kind,
    headline: `If the run went on: ${asClause(headline)}`,
    reasons,
    safety,
    subject: pictureOf(index, {}),
  };
}

/** Only what came after moment `start` counts. `goal` is the text of the claims that a task still lacks. */
export function explainPresent(
  run: Run,
  index: number,
  start: number,
  hidden: readonly string[] = [],
  goal?: string,
): Explanation {
  const { protocol, branch } = run;
  const { world, broken } = branch.moments[index]!;
  const drawnNow = (found: Explanation): Explanation => ({
    ...found,
    subject: { ...found.subject, at: index },
  });
  const violation = broken.find(
    (one) => !hidden.includes(one.property) && !branch.moments[start]!.broken.includes(one),
  );
  if (violation)
    return drawnNow(explainViolation(run, indexOfViolation(branch, index, violation), violation, hidden));
  if (world.inFlight.length === 0 && lacksQuorum(protocol, world) && !hasDecided(run, index)) {
    const waiting = waitingIn(protocol, world);
    const blockage = blockageAt(run, index, waiting)!;
    const { label, ...words } = stallInWords(run, index, blockage, waiting);
    return {
      kind: 'stuck',
      ...words,
      subject: pictureOf(index, { nodes: 'node' in blockage ? [{ node: blockage.node, label }] : [] }),
    };
  }
  const key = tellingMoment(run, index, start, goal);
  const found = key === undefined ? undefined : explainKeyEvent(run, key);
  if (found) return drawnNow(found);
  if (goal !== undefined) return supposedOutcome(run, index, start, hidden);
  const event = eventAt(branch, index);
  return {
    kind: 'open',
    headline: 'No result yet',
    reasons: event ? [narrate(protocol, event).happened] : [],
    subject: pictureOf(index, {}),
  };
}
