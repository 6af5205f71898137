/** What else does the reader see, and what has the fault cost? */
import { isActive } from '../../../engine/node-faults.ts';

import { nodesOf } from '../../../engine/world.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { type Difference, ownersOf, resultsIn } from '../analysis/differences.ts';
import { pastOf } from '../analysis/guarantees.ts';
import { isReplicaResult } from '../analysis/results.ts';
import { reasonFor } from '../answers/step.ts';
import { claimOf, contextAt } from '../claims/claim.ts';
import { sentInTime } from '../claims/links.ts';
import { notOtherwise, otherwise, sentenceAbout } from '../claims/effects.ts';
import { allTheSame, sameResults, suspicions } from '../claims/sameness.ts';
import {
  awaitsOwnEntry,
  electsAlone,
  skipsTurn,
  staleLeader,
  wins,
  higherEpoch,
} from '../claims/leadership.ts';
import { overlapsWrite } from '../claims/reads.ts';
import { idle } from '../claims/stalls.ts';
import { rationale, step } from '../claims/steps.ts';
import { bound, fallsBehind, staysBehind, whyTolerated } from '../claims/tolerance.ts';
import { noClient, nobodyWaits, strandedClients } from '../claims/requests.ts';
import { offerOf } from '../outcomes/repair.ts';
import { served } from './headlines.ts';
import { isCounted, enoughLeft } from './reasons.ts';
import { type Answerer, dueIn, hasLostOnlyClients, type StoryPart, type Story } from './story.ts';

const about = ({ end, compared, focus, result }: Story, differences: readonly Difference[]): StoryPart => ({
  claims: [
    sentenceAbout(
      end,
      compared,
      differences.filter((one) => one !== focus),
      result && focus!.actual.at(-1)!.index,
    ),
  ],
  elaborates: true,
});

const otherReply: Answerer = ({ end, compared, focus: difference, result }) =>
  result?.kind === 'answered' && difference && otherwise(end, { compared, difference });

/** The figure shows a second crown. */
const secondLeader: Answerer = ({ end, compared, election }) => {
  if (decidesOnce(end.protocol)) return false;
  if (election) return !election.isSupposed && staleLeader(end, {}) && staleLeader(election.context, {});
  const claim = staleLeader(end, {});
  return claim && [...compared.lost, ...compared.regained].includes(claim.terms.stale.id) && claim;
};

const cutOffClients: Answerer = ({ end, compared }) => {
  const claim = strandedClients(end, { compared });
  return (
    claim && { claims: [claim], labels: claim.terms.nodes.map((node) => ({ node, label: 'now cut off' })) }
  );
};

const minority: Answerer = ({ end, compared, election }) => {
  const claim = !election && electsAlone(end, { compared });
  return claim && { claims: [claim], from: claim.terms.since };
};

/** An election holds up the entries that were under way, and a leader that steps down gives up its own. */
const setbacks: Answerer = (story) => {
  const { compared, focus, result } = story;
  if (!result || focus!.change === 'none') return false;
  const isSetback = (one: Difference): boolean => {
    const { kind } = resultsIn(one)[0]!;
    return result.kind === 'deposed'
      ? kind === 'stored' && one.change === 'brought about' && ownersOf(one).includes(result.owner!)
      : result.kind === 'elected' &&
          ['committed', 'executed'].includes(kind) &&
          one.change !== 'brought about' &&
          one.delay >= 0;
  };
  return about(story, compared.effects.filter(isSetback));
};

/** What becomes of the request of a client that is gone. */
const orphanedRequest: Answerer = (story) => {
  const { end, compared, focus } = story;
  const difference =
    (!focus || compared.costs.includes(focus)) &&
    compared.costs.length > 0 &&
    hasLostOnlyClients(end, compared) &&
    compared.unchanged.find(
      ({ actual: [first] }) =>
        first!.owner === undefined &&
        pastOf(end, compared.futures.fork.index).some(
          ({ action }) =>
            action?.kind === 'command' &&
            compared.lost.includes(action.node) &&
            action.command === first!.value,
        ),
    );
  return (
    difference && {
      claims: [
        allTheSame(end, { compared, difference, isSentence: true }),
        !focus && sentenceAbout(end, compared, compared.costs),
      ],
      from: Math.max(difference.actual[0]!.index, dueIn(story, compared.costs[0]!)),
    }
  );
};

const cost: Answerer = (story) => {
  const { end, compared, focus } = story;
  if (focus && focus.change !== 'none') return false;
  const missed = compared.costs.filter(({ baseline }) =>
    ['stored', 'answered', 'decided'].includes(baseline[0]!.kind),
  );
  const reply = !focus && missed.find(({ baseline }) => baseline[0]!.kind === 'answered');
  return (
    fallsBehind(end, { compared }) ?? {
      ...about(story, [...missed, ...compared.effects]),
      from: reply ? dueIn(story, reply) : undefined,
    }
  );
};

const nobodyAsks: Answerer = ({ end, focus }) => {
  const client = nodesOf(end.world, 'client').find((node) => !isActive(node));
  return (
    client &&
    !focus && {
      claims: [noClient(end, {})],
      offer: end.world.cuts.some(Boolean)
        ? undefined
        : offerOf(end, [{ kind: client.up ? 'resume' : 'restart', node: client.id }]),
    }
  );
};

/** What the figure shows besides the outcome, and what would mislead if it were left out. */
export const AFTERMATH: readonly Answerer[] = [
  ({ how }) => how?.why?.kind === overlapsWrite.kind && how.why,
  otherReply,
  secondLeader,
  // After a leader that steps down, the picture rests before the election.
  ({ election }, [headline]) =>
    election && {
      claims: [skipsTurn(election.context, { isLater: headline!.kind === higherEpoch.kind })],
      precedesWin: true,
    },
  ({ election }) =>
    election?.isSupposed && wins(election.context, { messages: election.won.subject.messages }),
  cutOffClients,
  minority,
  ({ end, compared, focus }) => !focus && staysBehind(end, { compared }),
  setbacks,
  orphanedRequest,
  ({ end, focus }) => {
    const claim = focus && end.protocol.inRounds && bound(end, {});
    return claim && !claim.terms.shown.holds && claim;
  },
];

/** The reason for the rule that decides. For a replica that recovers, that is the rule by which it restarts. */
const ruleReason: Answerer = ({ end, compared, focus, result, how, election }, said) => {
  const restart =
    result?.kind === 'recovered' &&
    compared.futures.actions.findLast(({ fired }) => fired[0]?.node === result.owner);
  if (
    focus?.change === 'none' ||
    election ||
    (result && isReplicaResult(result)) ||
    !how?.how.some((one) => one && said.includes(one))
  )
    return false;
  const why = restart
    ? reasonFor(contextAt(end, restart.index), result.owner!, restart.fired.at(-1)!.rule)
    : how.why;
  // A rule that is off need not be the reason for this result.
  return why?.kind === rationale.kind && why;
};

/** What is worth saying if there is room. */
export const SUPPLEMENTS: readonly Answerer[] = [
  (story, said) => story.focus?.change === 'none' && enoughLeft(story, said),
  ({ end, compared: { witness: node }, focus, query }) =>
    !focus && query.topic?.includes(node) && awaitsOwnEntry(end, { node }),
  cost,
  nobodyAsks,
  ruleReason,
  (story, said) =>
    story.focus &&
    !['elected', 'installed'].includes(resultsIn(story.focus)[0]!.kind) &&
    enoughLeft(story, said),
  ({ end, compared, focus: difference }, said) =>
    difference && said.length < 3 && notOtherwise(end, { compared, difference }),
  ({ end, compared, focus }, said) =>
    !claimOf(sentInTime, said) &&
    (said[0]!.kind === suspicions.kind ||
      (focus && focus.change !== 'prevented' && compared.lost.length > 0)) &&
    whyTolerated(end, {}),
  (story, said) => !story.focus && !noClient(story.end, {}) && !isCounted(said) && served(story),
  ({ end, compared }, said) =>
    said.length < 2 && { claims: [sameResults(end, { compared, isSentence: true })], elaborates: true },
  ({ end, focus }, said) => !focus && said.length < 2 && nobodyWaits(end, {}),
  ({ end }, said) => said.length < 2 && { claims: [idle(end, {}) ?? step(end, {})], from: end.index },
];
