/** What to say of an outcome where there is no room for its reasons. */
import { teachingOf } from '../../engine/teaching.ts';
import { listInWords, pluralOf } from '../../engine/words.ts';
import { nodeOf } from '../../engine/world.ts';
import { leaderIn } from '../lab/workload.ts';
import { claimOf } from './claims/claim.ts';
import { neverArrives } from './claims/links.ts';
import { strandedClients } from './claims/requests.ts';
import { resultInWords } from './claims/result-text.ts';
import { alsoViolated, violated, witness } from './claims/safety.ts';
import { allTheSame, anyway } from './claims/sameness.ts';
import { halted, shortfall } from './claims/stalls.ts';
import { noVote, worksWithout } from './claims/tolerance.ts';
import type { Explanation } from './explanation.ts';
import { inheritedFaults } from './outcomes/inherited-faults.ts';

export interface OutcomeGist {
  /** One sentence, which takes the place of the headline. */
  readonly outcome: string;
  readonly detail?: string | undefined;
}

/** In characters: two lines of a projector. Only the cause of a violation, or an earlier violation, may exceed them. */
const ROOM = 105;

const sentencesOf = (text: string): readonly string[] => text.split(/(?<=\.) /);

/** Adds the first detail that fits. */
const withDetail = (outcome: string, ...details: readonly (string | undefined)[]): OutcomeGist => ({
  outcome,
  detail: details.find((one) => one !== undefined && outcome.length + one.length <= ROOM),
});

/** The headline without its “with or without”, which refers to a run that the class does not see. */
export function plainHeadline({ headline, claims }: Explanation): string {
  const same = claimOf(allTheSame, claims.slice(0, 1));
  if (same)
    return headline.replace(same.text, allTheSame(same.context, { ...same.terms, isBare: true })!.text);
  const clause = claimOf(anyway, claims);
  return clause ? headline.replace(`, ${clause.text}`, '') : headline;
}

/** The name of a property says neither what went wrong nor why, and the banner shows it. */
function violationGist(explanation: Explanation): OutcomeGist | undefined {
  const { claims } = explanation;
  const seen = claimOf(witness, claims);
  if (!seen) return undefined;
  const isTold = !claimOf(violated, claims)?.terms.isSupposed && seen.text.length <= ROOM;
  const outcome = isTold ? seen.text : `${plainHeadline(explanation)}.`;
  const blame = claims[claims.indexOf(seen) + 1];
  const cause = blame && sentencesOf(blame.text)[0];
  return { outcome, detail: withDetail(outcome, cause).detail ?? cause?.replace(/(:| \().*/, '.') };
}

/** “Carries on without” suggests that a voter is missing. */
function nonVoterGist({ claims }: Explanation): OutcomeGist | undefined {
  const absent = claimOf(worksWithout, claims.slice(0, 1))?.terms.nodes;
  const reason = claimOf(strandedClients, claims) ?? claimOf(noVote, claims);
  return reason && absent?.every((id) => reason.terms.nodes.includes(id))
    ? { outcome: reason.text }
    : undefined;
}

/** The figure shows who is missing, so the text gives only the count. */
function noQuorumGist(explanation: Explanation): OutcomeGist | undefined {
  const { claims } = explanation;
  const stall = claimOf(halted, claims.slice(0, 1));
  if (stall?.terms.blockage.kind !== 'no quorum') return undefined;
  const { node, need, present } = stall.terms.blockage;
  if (present.length >= need.needed) return undefined;
  const { protocol, world } = stall.context;
  const isVoter = present.includes(node);
  const some = `reaches only ${present.length}${isVoter ? ', counting itself' : ''}`;
  const none = isVoter ? 'is alone' : 'reaches none';
  const left = present.length > Number(isVoter) ? some : none;
  const count = `needs ${need.needed} of ${need.voters.length} ${pluralOf(need.noun)}, but ${left}.`;
  // A protocol's own headline names one kind of request, which need not be the one on screen.
  if (nodeOf(world, node).kind === 'client' && stall.text === teachingOf(protocol).halted)
    return withDetail(`${node} cannot reach a quorum.`, `It ${count}`);
  return claimOf(anyway, claims)
    ? undefined
    : withDetail(`${plainHeadline(explanation)}.`, `${node} ${count}`);
}

/** A result that does not depend on the fault. */
function sameResultGist(explanation: Explanation): OutcomeGist | undefined {
  const same = claimOf(allTheSame, explanation.claims.slice(0, 1));
  if (!same) return undefined;
  const { context, terms } = same;
  const { futures, lost, unchanged } = terms.compared;
  const { kind, index } = terms.difference.actual[0]!;
  const { fork } = futures;
  const result = plainHeadline(explanation);
  if (kind === 'elected' && leaderIn(context.protocol, fork.world))
    return withDetail(
      `${result}.`,
      inheritedFaults(context.branch, fork.index, fork.index).join(' ') || undefined,
    );
  if (kind !== 'answered' || lost.length === 0) return undefined;
  const work = unchanged.find(
    ({ actual: [first] }) => ['committed', 'executed'].includes(first!.kind) && first!.index <= index,
  );
  const without = `without ${listInWords(lost)}`;
  return {
    outcome: work
      ? `${resultInWords(context, work.actual)} ${without}, and ${result}.`
      : `${result} even ${without}.`,
  };
}

/** That nothing happens, or nothing new, makes sense only with its reason. */
function headlineGist(explanation: Explanation): OutcomeGist {
  const { kind, claims, reasons } = explanation;
  const needsReason = kind !== 'recovers' && !claimOf(worksWithout, claims.slice(0, 1));
  const count = claimOf(shortfall, claims);
  const outcome = `${plainHeadline(explanation)}.`;
  // Why the fault is harmless does not explain a stall, and what it rules out does not explain an unchanged result.
  const aside = kind === 'stuck' ? claimOf(noVote, claims) : claimOf(neverArrives, claims);
  const reason = reasons.find((text) => text !== aside?.text);
  // A reason that goes on to state the outcome can stand for both.
  const [actor, ...predicate] = outcome.split(' ');
  if (reason?.startsWith(`${actor} `) && reason.endsWith(` and ${predicate.join(' ')}`))
    return { outcome: reason };
  return needsReason ? withDetail(outcome, reason, count && sentencesOf(count.text)[0]) : { outcome };
}

export function gistOf(explanation: Explanation): OutcomeGist {
  const { kind, headline, claims } = explanation;
  if (headline.endsWith('?')) return { outcome: headline };
  const gist =
    violationGist(explanation) ??
    nonVoterGist(explanation) ??
    noQuorumGist(explanation) ??
    sameResultGist(explanation) ??
    headlineGist(explanation);
  // The banner of an earlier violation stays, and must not pass for the fault's doing.
  const other = claimOf(alsoViolated, claims);
  if (!other?.terms.isEarlier) return gist;
  return kind === 'unchanged' ? withDetail(other.text, gist.outcome) : { ...gist, detail: other.text };
}
