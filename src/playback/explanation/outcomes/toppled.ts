/** Explains why a healthy leader loses its place on a slow or lossy network. That can come at any time, so it is told in retrospect. */
import type { Run } from '../../../simulator/drivers/run.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { isNetworkPoor } from '../failure-timeout.ts';
import { contextAt } from '../claims/claim.ts';
import { givesUpOnHealthy, needsLongerTimeout, poorNetwork } from '../claims/poor-network.ts';
import { pictureOf } from '../evidence-picture.ts';
import { type Explanation, worded } from '../explanation.ts';

/** How many moments back such a timeout is sought. */
const LOOKBACK = 2000;

/** The messages that the figure shows. */
const MOST_MISSED = 3;

function explainTimeout(run: Run, index: number): Explanation | undefined {
  const context = contextAt(run, index);
  const timeout = givesUpOnHealthy(context, {});
  if (!timeout) return undefined;
  const { node, leader, missed, waited } = timeout.terms;
  const fromLeader = missed.filter(({ message }) => message.from === leader);
  const messages = (fromLeader.length > 0 ? fromLeader : missed).slice(0, MOST_MISSED);
  return worded({
    kind: 'open',
    isLaterEvent: true,
    headline: [givesUpOnHealthy(context, { isHeadline: true })],
    reasons: [timeout, poorNetwork(context, {})],
    advice: needsLongerTimeout(context, {}),
    subject: pictureOf(index, { messages, nodes: [{ node, label: `waited ${waited} ms` }] }),
  });
}

const known = new WeakMap<Moment, Explanation | undefined>();

/** The latest such timeout after moment `since`, up to `index`. */
export function toppledLeader(run: Run, since: number, index: number): Explanation | undefined {
  for (let at = index; at > Math.max(since, index - LOOKBACK); at--) {
    const moment = run.branch.moments[at]!;
    if (!isNetworkPoor(moment.world)) break;
    if (moment.action?.kind !== 'fire') continue;
    if (!known.has(moment)) known.set(moment, explainTimeout(run, at));
    if (known.get(moment)) return known.get(moment);
  }
  return undefined;
}
