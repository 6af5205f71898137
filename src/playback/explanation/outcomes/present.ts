/** Explains where a run stands, without a forecast. That suits a user who schedules every message. */
import { lacksQuorum } from '../../../simulator/liveness/reach.ts';
import { type Run } from '../../../simulator/drivers/run.ts';
import { blockageAt } from '../analysis/blockage.ts';
import { hasDecided } from '../analysis/decided.ts';
import { keyEventsBetween } from '../analysis/events.ts';
import { waitingIn } from '../analysis/forecast.ts';
import { indexOfViolation } from '../analysis/guarantees.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { contextAt } from '../claims/claim.ts';
import { noResult } from '../claims/stalls.ts';
import { step, stepTitle } from '../claims/steps.ts';
import { isOutdated, messagesAt, pictureOf } from '../evidence-picture.ts';
import { type Outline, type Explanation, worded } from '../explanation.ts';
import { blockageOutline } from './stuck.ts';
import { violationOutline } from './violation.ts';
import { alsoViolated } from '../claims/safety.ts';
import { lastAction, moveEndingAt } from '../situation.ts';
import { moveOutline } from './move.ts';

/** How many moments back the latest key event is sought. */
const LOOKBACK = 500;

/** Only the user's last action and what came after it count, or else what came after moment `start`. By hand, that is the whole move. */
export function explainPresent(
  run: Run,
  index: number,
  start: number,
  hidden: readonly string[] = [],
  isByHand = false,
): Explanation {
  const context = contextAt(run, index);
  const { protocol, branch, world } = context;
  const action = lastAction(branch, start, index);
  const move = action && isByHand ? moveEndingAt(branch, start, action) : undefined;
  const since = action ? (move?.[0] ?? action).index - 1 : start;
  const safety = alsoViolated(context, { hidden, since });
  const drawnNow = ({ subject, ...rest }: Outline): Explanation =>
    worded({
      ...rest,
      subject: pictureOf(index, {
        ...subject,
        at: index,
        messages: subject.messages.filter((one) => !isOutdated(one, world)),
      }),
    });
  const violation = context.moment.broken.find(
    (one) => !hidden.includes(one.property) && !branch.moments[since]!.broken.includes(one),
  );
  const isLater = (at: number): boolean => action !== undefined && at > action.index;
  if (violation) {
    const at = indexOfViolation(branch, index, violation);
    return drawnNow({
      ...violationOutline(contextAt(run, at), { violation, hidden }),
      isLaterEvent: isLater(at),
    });
  }
  const own = contextAt(run, action?.index ?? index);
  const { message } = own.moment;
  if (world.inFlight.length === 0 && lacksQuorum(protocol, world) && !hasDecided(run, index)) {
    const unserved = waitingIn(protocol, world);
    const stall = blockageOutline(context, { blockage: blockageAt(run, index, unserved)!, unserved });
    return worded({ ...stall, reasons: [action?.message && step(own, { isBare: true }), ...stall.reasons] });
  }
  const whole = move && own.index === index && moveOutline(context, move);
  if (whole) return drawnNow({ ...whole, safety });
  const event = keyEventsBetween(run, Math.max(since, index - LOOKBACK), index).at(-1);
  if (event)
    return drawnNow({ ...explainKeyEvent(run, event.index)!, safety, isLaterEvent: isLater(event.index) });
  return drawnNow({
    kind: 'open',
    headline: [(action ?? message) ? stepTitle(own, {}) : noResult(context, {})],
    reasons: [step(own, { isBare: action !== undefined })],
    safety,
    subject: pictureOf(index, { messages: message ? messagesAt(branch, [own.moment]) : [] }),
  });
}
