/**
 * The virtual leader: servers compute its proposal by synchronous signed agreement. Late messages can make
 * them disagree, which is no worse than an equivocating leader and so is still safe.
 */
import { note, sendSigned } from '../../engine/effect.ts';
import { fingerprintOf } from '../../engine/fingerprint.ts';
import { Certificate } from '../../engine/statements.ts';
import type { NodeId, Signed } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import {
  acceptProposal,
  all,
  isAllowed,
  proposal,
  quorum,
  type Self,
  startRoundTimer,
  update,
  weakQuorum,
} from './ballot.ts';
import {
  type LeaderlessBody,
  type Proposal,
  type RelayedProposal,
  type ServerState,
  unwrapRelay,
} from './state.ts';

const { onTimer, whenEnough } = bareRulesFor<ServerState, LeaderlessBody>();

/** Signed agreement takes f + 1 rounds. */
const rounds = (c: Self): number => (c.isEnabled('LSW-ROUNDS') ? weakQuorum(c) : 1);

/** Each server's proposal; undefined if it was silent or equivocated. */
export function vector(
  { proposals }: ServerState,
  servers: readonly NodeId[],
): readonly (Proposal | undefined)[] {
  return servers.map((id) => {
    const signed = proposals.map(unwrapRelay).filter(({ chain }) => chain[0] === id);
    const different = new Set(signed.map(({ proposal: one }) => fingerprintOf(one)));
    return different.size === 1 ? signed[0]!.proposal : undefined;
  });
}

/** The virtual leader's value: the first safe proposal, in an order that rotates by ballot. */
function pick(c: Self): string | undefined {
  const said = vector(c.self, all(c));
  const first = c.isEnabled('LSW-TURN') ? c.self.ballot : all(c).indexOf(c.id);
  return said.map((_, k) => said[(first + k) % said.length]).find((one) => one && isAllowed(c, one))?.value;
}

/** One link of a signature chain. Two servers can sign identical proposals, and both must be relayed. */
const link = (
  proof: readonly Signed<Proposal | RelayedProposal>[],
): Certificate<Proposal | RelayedProposal> => new Certificate(proof, true);

/** A proposal is timely if it has a signature for every round so far. */
const isInTime = (c: Self, what: Certificate<Proposal | RelayedProposal>): boolean => {
  const { proposal: one, chain } = unwrapRelay(what);
  return (
    one.ballot === c.self.ballot &&
    chain.length === c.self.phase &&
    new Set(chain).size === chain.length &&
    !c.self.proposals.some((known) => {
      const other = unwrapRelay(known);
      return other.chain[0] === chain[0] && fingerprintOf(other.proposal) === fingerprintOf(one);
    })
  );
};

const L = 'Lamport 2011';

export const virtualLeaderRules = {
  'LP.3': onTimer('round', {
    cite: L,
    when: (c) => c.self.phase === 0 && c.self.reports.length >= quorum(c),
    then: (c) => {
      const mine = proposal(c, c.self.reports);
      return [
        update({ phase: 1 }),
        ...(mine ? [sendSigned(all(c), mine), note('proposed', { because: mine.value })] : []),
        startRoundTimer(c.self),
      ];
    },
  }),

  'LP.4': whenEnough('Proposal', {
    cite: 'Lamport, Shostak & Pease 1982, SM(m)',
    when: (c) => isInTime(c, link(c.proof)),
    then: (c) => [update({ proposals: [...c.self.proposals, link(c.proof)] })],
  }),

  'LP.4p': whenEnough('Passed', {
    cite: 'Lamport, Shostak & Pease 1982, SM(m)',
    when: (c) => isInTime(c, link(c.proof)),
    then: (c) => [update({ proposals: [...c.self.proposals, link(c.proof)] })],
  }),

  // As in SM(m), relaying exposes a server that has signed two proposals.
  'LP.5': onTimer('round', {
    cite: 'Lamport, Shostak & Pease 1982, SM(m)',
    when: (c) => c.self.phase < rounds(c),
    then: (c) => {
      const fresh = c.self.proposals.filter((one) => {
        const { chain } = unwrapRelay(one);
        return chain.length === c.self.phase && !chain.includes(c.id);
      });
      return [
        update({ phase: c.self.phase + 1 }),
        ...fresh.map((what) => {
          const { chain } = unwrapRelay(what);
          const others = c.peers.filter((id) => !chain.includes(id));
          return sendSigned(others, { type: 'Passed', ballot: c.self.ballot, what } as const);
        }),
        ...(fresh.length > 0 ? [note('relayed')] : []),
        startRoundTimer(c.self),
      ];
    },
  }),

  // If the rounds were synchronous, all correct servers pick the same value, as if one leader had sent it.
  'LP.6': onTimer('round', {
    cite: `${L}, BPCon 2av`,
    when: (c) => c.self.phase === rounds(c),
    then: (c) => acceptProposal(c, pick(c)),
  }),
};
