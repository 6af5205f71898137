/** A learner: it counts acceptances until a quorum has accepted one value in one ballot. */
import { note, send, set } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId, Options } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { acceptorsOf, quorumsOf, votesNeeded } from './roles.ts';
import type { LearnerState, PaxosBody, Vote } from './state.ts';

const { onMessage, whenever } = bareRulesFor<LearnerState, PaxosBody>();

const PMS = 'Paxos Made Simple §2.3';

/** Adds a vote, keeping only each acceptor's highest ballot. */
export function withVote(heard: readonly Vote[], vote: Vote): readonly Vote[] {
  const known = heard.find(({ from }) => from === vote.from);
  if (known && known.n >= vote.n) return heard;
  return [...heard.filter(({ from }) => from !== vote.from), vote];
}

/** The context needed to count votes. */
interface Counting {
  readonly options: Options;
  idsOf(kind: string): readonly NodeId[];
  isEnabled(rule: string): boolean;
}

/** What these votes show to be chosen; undefined if nothing. */
export function chosenAmong(heard: readonly Vote[], c: Counting): { n: number; v: string } | undefined {
  const quorums = quorumsOf(c.options, acceptorsOf((kind) => c.idsOf(kind)).length);
  for (const { n, v } of heard) {
    const matching = heard.filter((vote) => vote.v === v && (vote.n === n || !c.isEnabled('PSW-SAMEBALLOT')));
    if (matching.length >= votesNeeded(quorums, c.options, n)) return { n, v };
  }
  return undefined;
}

export const learnerRules = {
  'LR.0': onMessage('Accepted', {
    cite: PMS,
    then: ({ self, message: { n, v }, from }) => {
      const heard = withVote(self.heard, { from, n, v });
      return heard === self.heard ? [] : [set<LearnerState>({ heard })];
    },
  }),

  // Any two quorums of one ballot share an acceptor, and every higher ballot proposes the chosen value again
  // (P2b), so all learners learn the same value. Votes from different ballots must not be added: a value that
  // a majority holds in that way can still be replaced.
  'LR.1': whenever({
    cite: PMS,
    when: (c) => c.self.chosen === null && chosenAmong(c.self.heard, c) !== undefined,
    then: (c) => learned(c, chosenAmong(c.self.heard, c)!),
  }),

  // The sender has counted a quorum, and a chosen value never changes.
  'LR.3': onMessage('Decided', {
    cite: `${PMS}: a distinguished learner; The Part-Time Parliament §2.3, step 6`,
    then: (c) => [
      ...(c.self.chosen === null ? learned(c, { n: c.message.n, v: c.message.v }) : []),
      send(c.from, { type: 'Known' } as const),
    ],
  }),
};

const learned = (_: Context<LearnerState, PaxosBody>, { n, v }: { n: number; v: string }) => [
  set<LearnerState>({ chosen: { n, v } }),
  note('learned', { at: n, because: v }),
];
