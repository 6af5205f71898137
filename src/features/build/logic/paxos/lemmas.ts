/**
 * What an acceptor owes to those whom it has answered. The messages are the student's own, so a promise or an acceptance
 * is inferred from a change of state that comes with an answer. A step that is in doubt is not judged.
 */
import { sameContent } from '../../../../engine/fingerprint.ts';
import { type Lemma, type LemmaSet, lemmaSet, type NodeStep } from '../../../../engine/lemma.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { stateAfterRestart } from '../testing/what-if.ts';
import { acceptedBy, ballotName, isSameProposal, type PaxosState, type Proposal, STAGE } from './state.ts';

interface AcceptorStep extends Pick<NodeStep<PaxosState>, 'at' | 'node' | 'before' | 'after'> {
  /** The server that it answers as an acceptor. */
  readonly proposer: NodeId | undefined;
  /** It answers after `promised` has become a ballot that the message carries. */
  readonly promises: boolean;
  readonly accepted: Proposal | undefined;
  /** What a restart would bring back from a state of this server. */
  readonly restarted: (state: PaxosState) => PaxosState;
}

/** Each server's highest promise. Only ballots that are numbers have a known order. */
type Promises = Readonly<Record<NodeId, { readonly ballot: number; readonly at: number }>>;

type AcceptorLemmas = Readonly<Record<string, Lemma<AcceptorStep, Promises>>>;

function observed(
  protocol: Protocol,
  { at, node, cause, before, after, received, sent, world }: NodeStep<PaxosState>,
): AcceptorStep | undefined {
  if (cause === 'crash' || before === after || after.$mistake) return undefined;
  // A server that knows the result can answer with that instead.
  const request = after.learned === null ? received : undefined;
  const answers = sent.filter(({ to }) => to === request?.from && to !== node).length;
  // What a proposer sends to everyone may be its next request.
  const isAnswer = answers > 0 && (answers === sent.length || after.$commands.length === 0);
  const proposal = acceptedBy(after);
  return {
    at,
    node,
    before,
    after,
    proposer: isAnswer ? request!.from : undefined,
    promises:
      isAnswer &&
      !sameContent(before.promised, after.promised) &&
      Object.values(request!.body).some((value) => sameContent(value, after.promised)),
    accepted: request && !isSameProposal(proposal, acceptedBy(before)) ? proposal : undefined,
    restarted: (state) => stateAfterRestart(protocol, world, node, state),
  };
}

const orderLemmas: AcceptorLemmas = {
  'promise-is-kept': {
    name: 'A promise is kept',
    says: 'An acceptor rejects any ballot below one that it has promised.',
    cite: 'Paxos Made Simple, §2.2',
    violation({ node, after, accepted, promises }, _is, { [node]: promise }) {
      const ballot = accepted ? after.acceptedBallot : promises && after.promised;
      if (!promise || typeof ballot !== 'number' || ballot >= promise.ballot) return undefined;
      return {
        says: `${node} ${accepted ? `accepts ${accepted.value} in` : 'lowers its promise to'} ballot ${ballot}, although it has promised ballot ${promise.ballot}.`,
        evidence: [{ at: promise.at, says: `${node} promises ballot ${promise.ballot}.` }],
      };
    },
  },
};

const inWords = (proposal: Proposal | undefined): string =>
  proposal ? `${proposal.value} in ballot ${proposal.ballot}` : 'nothing';

const durabilityLemmas: AcceptorLemmas = {
  'promise-is-saved': {
    name: 'A promise is saved first',
    says: 'An acceptor saves a promise before it answers.',
    cite: 'Paxos Made Simple, §2.5',
    violation({ node, proposer, before, after, promises, accepted, restarted }) {
      if (!promises || accepted || !sameContent(restarted(after).promised, before.promised)) return undefined;
      // Anything new on the disk may be the promise in another form.
      const old: Readonly<Record<string, unknown>> = { ...before, ...before.$disk };
      if (Object.entries(after.$disk).some(([name, value]) => !sameContent(value, old[name])))
        return undefined;
      return `${node} promises ballot ${ballotName(after.promised)} to ${proposer} without saving the promise. After a restart, it could accept a lower ballot.`;
    },
  },

  'acceptance-is-saved': {
    name: 'An acceptance is saved first',
    says: 'An acceptor saves the ballot and the value that it accepts before it answers.',
    cite: 'Paxos Made Simple, §2.5',
    violation({ node, proposer, after, accepted, restarted }) {
      if (!accepted) return undefined;
      const saved = acceptedBy(restarted(after));
      if (isSameProposal(saved, accepted)) return undefined;
      return `${node} accepts ${accepted.value} in ballot ${accepted.ballot}${proposer === undefined ? '' : ` and answers ${proposer}`} without saving the ${saved?.value === accepted.value ? 'ballot' : 'value'}. After a restart, it could not report this proposal.`;
    },
  },

  'restart-keeps-proposal': {
    name: 'A restart keeps the proposal',
    says: 'After every step, a restart brings back the ballot and the value that the acceptor accepted last.',
    cite: 'Paxos Made Simple, §2.5',
    violation({ node, before, after, restarted }) {
      const [held, saved] = [acceptedBy(after), acceptedBy(restarted(after))];
      if (isSameProposal(saved, held) && (held || after.learned === null)) return undefined;
      // Once the result is known, it is enough to save that, or to leave the disk as it was.
      const earlier = acceptedBy(restarted(before));
      if (after.learned !== null && (restarted(after).learned !== null || isSameProposal(saved, earlier)))
        return undefined;
      return `${node} has accepted ${inWords(held ?? earlier)}, but if it restarted now, it would report ${inWords(saved)}. A restart must bring back the last accepted proposal unchanged.`;
    },
  },

  'restart-keeps-promise': {
    name: 'A restart keeps the promise',
    says: 'After every step, a restart brings back the highest promise that the acceptor has saved.',
    cite: 'Paxos Made Simple, §2.5',
    violation({ node, before, after, restarted }, { [node]: promise }) {
      const { promised, learned } = restarted(after);
      if (!promise || learned !== null || typeof promised !== 'number' || promised >= promise.ballot)
        return undefined;
      // A promise that was never saved under this name may be on the disk in another form.
      if (![after.$disk.promised, restarted(before).promised].includes(promise.ballot)) return undefined;
      return {
        says: `${node} has promised ballot ${promise.ballot}, but if it restarted now, its promise would be ${promised}, and it could accept a lower ballot.`,
        evidence: [{ at: promise.at, says: `${node} promises ballot ${promise.ballot}.` }],
      };
    },
  },
};

export const paxosLemmas = (protocol: Protocol, stage: number): LemmaSet =>
  lemmaSet<AcceptorStep, Promises>({
    observe: (step) => observed(protocol, step as NodeStep<PaxosState>),
    start: () => ({}),
    next: (was, { node, at, promises, after: { promised: ballot } }) =>
      promises && typeof ballot === 'number' && ballot > (was[node]?.ballot ?? -Infinity)
        ? { ...was, [node]: { ballot, at } }
        : was,
    all: { ...(stage >= STAGE.rivals && orderLemmas), ...(stage >= STAGE.failures && durabilityLemmas) },
  });
