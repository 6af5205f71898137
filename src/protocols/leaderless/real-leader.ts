/** The leader of Byzantine Paxos, which proposes a value with the reports that prove it safe. */
import { note, sendSigned } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import {
  acceptProposal,
  all,
  isAllowed,
  startRoundTimer,
  proposal,
  quorum,
  type Self,
  update,
} from './ballot.ts';
import type { LeaderlessBody, Report, ServerState } from './state.ts';

const { whenEnough } = bareRulesFor<ServerState, LeaderlessBody>();
export const cite = 'Lamport 2011, BPCon';

/** Leadership rotates by ballot. */
export const leaderOf = ({ ballot }: Pick<ServerState, 'ballot'>, servers: readonly NodeId[]): NodeId =>
  servers[ballot % servers.length]!;
const leads = (c: Self): boolean => leaderOf(c.self, all(c)) === c.id;

/** Whether these reports are for the current ballot, which has not started yet. */
const isBeginning = ({ self, message }: Context<ServerState, LeaderlessBody, Report>): boolean =>
  self.decided === null && self.phase === 0 && message.ballot === self.ballot;
const sameBallot = ({ ballot }: Report): number => ballot;

export const realLeaderRules = {
  // Only the leader needs the reports' contents.
  'LP.1': whenEnough('Report', {
    cite: `${cite} 1b`,
    needed: quorum,
    same: sameBallot,
    when: (c) => isBeginning(c) && !leads(c),
    then: (c) => [update({ phase: 1 }), startRoundTimer(c.self)],
  }),

  'BP.1': whenEnough('Report', {
    cite: `${cite} 1c`,
    needed: quorum,
    same: sameBallot,
    when: (c) => isBeginning(c) && leads(c) && proposal(c, c.proof) !== undefined,
    then: (c) => {
      const proposed = proposal(c, c.proof)!;
      return [
        update({ phase: 1 }),
        sendSigned(all(c), proposed),
        startRoundTimer(c.self),
        note('proposed', { because: proposed.value }),
      ];
    },
  }),

  'BP.2': whenEnough('Proposal', {
    cite: `${cite} 2av`,
    when: (c) =>
      c.message.ballot === c.self.ballot &&
      c.from === leaderOf(c.self, all(c)) &&
      c.self.picked === null &&
      isAllowed(c, c.message),
    then: (c) => acceptProposal(c, c.message.value),
  }),
};
