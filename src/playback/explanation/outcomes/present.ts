/** Explains where a run stands, without a forecast. That suits a user who schedules every message, as in a task. */
import { lacksQuorum } from '../../../simulator/checker/quorums/reach.ts';
import { act, forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import type { KeyEventKind } from '../../../engine/key-event.ts';
import { nodesIn } from '../../../views/shared/subject/marks.ts';
import { blockageAt } from '../analysis/blockage.ts';
import { hasDecided } from '../analysis/decided.ts';
import { type IndexedEvent, keyEventsBetween } from '../analysis/events.ts';
import { waitingIn } from '../analysis/forecast.ts';
import { indexOfViolation } from '../analysis/guarantees.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { sceneOf } from '../claims/claim.ts';
import { noResult } from '../claims/stalls.ts';
import { step } from '../claims/steps.ts';
import { isOutdated, pictureOf } from '../evidence-picture.ts';
import { type Outline, type Explanation, worded } from '../explanation.ts';
import { explainOutcome } from './outcome.ts';
import { blockageOutline } from './stuck.ts';
import { violationOutline } from './violation.ts';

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
function latestEvent(
  run: Run,
  index: number,
  start: number,
  goal: string | undefined,
): IndexedEvent | undefined {
  const events = keyEventsBetween(run, Math.max(start, index - LOOKBACK), index);
  if (goal === undefined) return events.at(-1);
  const named = nodesIn(goal, run.branch.moments[index]!.world.setup.cluster.ids);
  const rankOf = ({ kind, subject = '' }: IndexedEvent): number =>
    2 * OBSTACLES.indexOf(kind) + Number(named.includes(subject));
  return events.toSorted((a, b) => rankOf(a) - rankOf(b)).at(-1);
}

/** Where a task's moves have had no result yet, this is what they would lead to if the timers ran. */
function supposedOutcome(run: Run, index: number, start: number, hidden: readonly string[]): Explanation {
  const ahead = forkRun(run, index, run.branch.id);
  if (latest(ahead).world.held) act(ahead, { kind: 'hold', held: false });
  const { kind, headline, reasons, safety, claims } = explainOutcome({
    run: ahead,
    from: latest(ahead).index,
    start,
    cause: undefined,
    hidden,
  });
  return {
    kind,
    headline: `If the run went on: ${headline}`,
    reasons,
    safety,
    claims,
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
  const scene = sceneOf(run, index);
  const { protocol, branch, world } = scene;
  const drawnNow = ({ subject, ...rest }: Outline): Explanation =>
    worded({
      ...rest,
      subject: pictureOf(index, {
        ...subject,
        at: index,
        messages: subject.messages.filter((one) => !isOutdated(one, world)),
      }),
    });
  const violation = scene.moment.broken.find(
    (one) => !hidden.includes(one.property) && !branch.moments[start]!.broken.includes(one),
  );
  if (violation)
    return drawnNow(
      violationOutline(sceneOf(run, indexOfViolation(branch, index, violation)), { violation, hidden }),
    );
  if (world.inFlight.length === 0 && lacksQuorum(protocol, world) && !hasDecided(run, index)) {
    const unserved = waitingIn(protocol, world);
    return worded(blockageOutline(scene, { blockage: blockageAt(run, index, unserved)!, unserved }));
  }
  const event = latestEvent(run, index, start, goal);
  if (event) return drawnNow(explainKeyEvent(run, event.index)!);
  // After an arrival, what the receiver made of it says more than a forecast.
  if (goal !== undefined && scene.moment.message === undefined)
    return supposedOutcome(run, index, start, hidden);
  return worded({
    kind: 'open',
    headline: scene.moment.message ? { asks: 'What happened to the last message?' } : [noResult(scene, {})],
    reasons: [step(scene, {})],
    subject: pictureOf(index, {}),
  });
}
