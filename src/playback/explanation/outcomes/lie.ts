/** Explains a lie that fails: who was told what, and why the stories cannot both win. */
import { hasRole } from '../../../engine/action.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { type Account, accountsIn, isContradictedAfter } from '../analysis/equivocation.ts';
import type { Futures } from '../analysis/futures.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { type RunContext, contextAt } from '../claims/claim.ts';
import { takesOver, wins } from '../claims/leadership.ts';
import {
  agreeAnyway,
  equivocates,
  oneStoryWins,
  quorumsOverlap,
  replacedFirst,
  whyLiesFail,
  withholds,
} from '../claims/lies.ts';
import { bound } from '../claims/tolerance.ts';
import { messagesAt, pictureOf } from '../evidence-picture.ts';
import type { Outline } from '../explanation.ts';
import { present } from '../phrases.ts';

const authorOf = ({ action, message }: Moment): NodeId | undefined =>
  'node' in action! ? action.node : message?.from;

const toldBy = ({ tellings }: Account): number => tellings.at(-1)!.arrival.index;

const electionAfter = ({ actual }: Futures, lie: Account): number | undefined =>
  actual.forecast.events.find(({ kind, index }) => kind === 'elected' && index > toldBy(lie))?.index;

const whoWasToldWhat = (
  { branch }: RunContext,
  { tellings }: Account,
  at: number,
): Pick<Outline, 'subject' | 'labels'> => ({
  labels: tellings.map(({ to, value, arrival }) => ({
    node: to,
    label: `heard ${value}`,
    from: arrival.index,
  })),
  subject: pictureOf(at, {
    messages: messagesAt(
      branch,
      tellings.map(({ arrival }) => arrival),
    ).map((record) => ({
      ...record,
      label: tellings.find(({ to }) => to === record.message.to)!.value,
    })),
  }),
});

function contradiction(end: RunContext, futures: Futures, lie: Account): Outline | undefined {
  const verdict = oneStoryWins(end, { lie }) ?? agreeAnyway(end, { lie });
  if (!verdict) return undefined;
  const decision = lie.position === undefined ? explainKeyEvent(end, verdict.terms.since) : undefined;
  const election = futures.actual.forecast.events.findLast(
    ({ kind, index }) =>
      kind === 'elected' && index > lie.tellings[0]!.arrival.index && index < verdict.terms.since,
  );
  const at = Math.max(verdict.terms.since, toldBy(lie));
  return {
    kind: 'recovers',
    headline: [equivocates(end, { lie, isHeadline: true }), verdict],
    reasons: [
      equivocates(end, { lie }),
      election && replacedFirst(contextAt(end, election.index), { lie }),
      whyLiesFail(end, {}) ?? quorumsOverlap(end, {}) ?? bound(end, {}),
      decision && present(...decision.how).at(-1),
    ],
    rule: decision?.rule,
    ...whoWasToldWhat(end, lie, at),
  };
}

/** A leader may be replaced before it gets to tell its second story. */
function omission(end: RunContext, futures: Futures, lie: Account): Outline | undefined {
  const election = electionAfter(futures, lie);
  if (election === undefined) return undefined;
  const [context, won] = [contextAt(end, election), explainKeyEvent(end, election)!];
  const successor = takesOver(context, { follows: true });
  return (
    successor && {
      kind: 'recovers',
      headline: [withholds(end, { lie, isHeadline: true }), successor],
      reasons: [withholds(end, { lie }), wins(context, { messages: won.subject.messages, isLater: true })],
      rule: won.rule,
      ...whoWasToldWhat(end, lie, election),
    }
  );
}

/** Undefined unless the lie is the user's, or else the script's and the user has done nothing. */
export function lieOutcome(end: RunContext, futures: Futures): Outline | undefined {
  const { actions, fork } = futures;
  if (!actions.every(({ action }) => hasRole(action!, 'lie'))) return undefined;
  const accounts = accountsIn(end).filter(
    (one) => toldBy(one) > fork.index && (actions.length === 0 || actions.map(authorOf).includes(one.liar)),
  );
  const contradicted = accounts.find((lie) => isContradictedAfter(lie, fork.index));
  if (contradicted) return contradiction(end, futures, contradicted);
  const withheld = accounts.find((lie) => withholds(end, { lie }));
  return withheld && omission(end, futures, withheld);
}
