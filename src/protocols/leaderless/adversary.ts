/** The messages that a Byzantine Paxos server can construct, and the changes it can make to its own messages in flight. */
import type { Adversary } from '../../engine/adversary.ts';
import { Certificate } from '../../engine/statements.ts';
import type { Message, NodeId } from '../../engine/world.ts';
import {
  assemble,
  byzantineAdversary,
  type Forger,
  malformed,
  type MessageForms,
  numberOr,
  quote,
  type SuggestedFields,
  unique,
} from '../kit/forgery.ts';
import { provesChosen, quorum } from './ballot.ts';
import {
  names,
  type BallotValue,
  type LeaderlessBody,
  unwrapRelay,
  type RelayedProposal,
  type Proposal,
  type ServerState,
} from './state.ts';

type PaxosForger = Forger<ServerState, LeaderlessBody>;

const SAMPLE_VALUES = ['A', 'B', 'C', 'Z'];

const otherValues = <B extends LeaderlessBody & { readonly value: string }>(
  body: B,
): Readonly<Record<string, B>> =>
  Object.fromEntries(
    SAMPLE_VALUES.filter((value) => value !== body.value).map((value) => [value, { ...body, value }]),
  );

function mutations({ body }: Message<LeaderlessBody>): Readonly<Record<string, LeaderlessBody>> {
  switch (body.type) {
    case 'Proposal':
      return { ...otherValues(body), 'the same without reports': { ...body, shown: [] } };
    case 'Back':
    case 'Vote':
      return otherValues(body);
    case 'Report':
      return {
        ...(body.voted && { 'I never voted': { ...body, voted: null, backed: [] } }),
        ...(body.ballot > 0 &&
          Object.fromEntries(
            SAMPLE_VALUES.map((value) => {
              const voted = { value, ballot: body.ballot - 1 };
              return [`I voted ${value}`, { ...body, voted, backed: [voted] }];
            }),
          )),
      };
    default:
      return {};
  }
}

const currentBallots = (f: PaxosForger): readonly number[] => unique(f.states.map(({ ballot }) => ballot));

/** The values in play, and two more so that it can always equivocate. */
const values = (f: PaxosForger): readonly string[] =>
  unique([...f.states.flatMap(({ backed }) => backed.map(({ value }) => value)), f.self.input, 'Z']);

const votes = (f: PaxosForger): readonly string[] =>
  unique(f.states.flatMap(({ ballot, voted }) => [ballot, voted?.ballot ?? ballot])).flatMap((ballot) =>
    values(f).map((value) => `${value} in ballot ${ballot}`),
  );

const repeated = (f: PaxosForger): readonly NodeId[] => Array<NodeId>(quorum(f)).fill(f.id);

const claimedVote = (value: string, ballot: number): string => {
  const vote = `${value}@${Math.max(0, ballot - 1)}`;
  return `in ballot ${ballot} voted ${vote} backed ${vote}`;
};

function reports(f: PaxosForger): readonly string[] {
  const highest = Math.max(...currentBallots(f));
  return [
    ...[...currentBallots(f), highest + 1].flatMap((ballot) => [
      `in ballot ${ballot}`,
      ...values(f).map((value) => claimedVote(value, ballot)),
    ]),
    `in ballot ${highest + 99}`,
  ];
}

const reporters = (f: PaxosForger, ballot: number): readonly NodeId[] =>
  f.signers('Report', (report) => report.ballot === ballot);
const shown = (ballot: number, signers: readonly NodeId[]): string =>
  quote(`Report in ballot ${ballot}`, signers);

const proposals = (f: PaxosForger): readonly SuggestedFields[] =>
  currentBallots(f).flatMap((ballot) => {
    const signers = reporters(f, ballot);
    const others = signers.filter((id) => id !== f.id);
    const stale = ballot > 0 ? [shown(ballot - 1, reporters(f, ballot - 1))] : [];
    return values(f).flatMap((value) => {
      const proposed = (proof: string): string => `${value} in ballot ${ballot} with ${proof}`;
      const own = quote(`Report ${claimedVote(value, ballot)}`, [f.id]);
      return [
        // More reports never make a value unsafe, so there is no need to try subsets.
        ...(signers.length >= quorum(f)
          ? [shown(ballot, signers), `${shown(ballot, others)} ${own}`]
          : []
        ).map(proposed),
        ...[shown(ballot, [f.id]), shown(ballot, repeated(f)), ...stale].map((proof) =>
          malformed(proposed(proof)),
        ),
      ];
    });
  });

const chainText = (message: Proposal | RelayedProposal): string =>
  message.type === 'Proposal'
    ? `Proposal ${message.value} in ballot ${message.ballot}`
    : `Passed ${quote(chainText(message.what.says), message.what.by)}`;

/** It can relay what correct servers have sent, or a proposal that a Byzantine server has shown to nobody else. */
const relays = (f: PaxosForger): readonly SuggestedFields[] =>
  currentBallots(f).flatMap((ballot) => [
    ...[...f.seen('Proposal'), ...f.seen('Passed')]
      .filter(({ by, body }) => body.ballot === ballot && !f.byzantine.includes(by))
      .map(({ by, body }) => quote(chainText(body), [by])),
    ...f.byzantine.map((by) => ({
      fields: quote(`Proposal Z in ballot ${ballot} with ${shown(ballot, reporters(f, ballot))}`, [by]),
      malformed: by === f.id,
    })),
  ]);

const decisions = (f: PaxosForger): readonly SuggestedFields[] =>
  votes(f).flatMap((text) => {
    const voters = f.signers('Vote', ({ value, ballot }) => text === `${value} in ballot ${ballot}`);
    return [
      { fields: quote(`Vote ${text}`, voters), malformed: voters.length < quorum(f) },
      malformed(quote(`Vote ${text}`, repeated(f))),
    ];
  });

function readBacked(text: string): BallotValue {
  const [value, ballot] = text.split('@');
  return { value: value!, ballot: numberOr(ballot) };
}

const VOTE = { syntax: 'VALUE [in ballot B]', pattern: /^ (\w+)(?: in ballot (\d+))?$/, suggest: votes };

const forms: MessageForms<ServerState, LeaderlessBody> = {
  Report: {
    syntax: '[in ballot B] [voted VALUE@B] [backed VALUE@B …] [retry N]',
    pattern: /^(?: in ballot (\d+))?(?: voted (\w+@\d+))?(?: backed((?: \w+@\d+)+))?(?: retry (\d+))?$/,
    build: (f, ballot, voted, backed, again) => ({
      type: 'Report',
      ballot: numberOr(ballot, f.self.ballot),
      voted: voted ? readBacked(voted) : null,
      backed: backed?.trim().split(' ').map(readBacked) ?? [],
      again: numberOr(again),
    }),
    abbreviates: ({ ballot, voted, backed }, sent) => ballot === sent.ballot && !voted && backed.length === 0,
    suggest: reports,
  },
  Proposal: {
    syntax: 'VALUE [in ballot B] [with (Report … from SIGNERS) …]',
    pattern: /^ (\w+)(?: in ballot (\d+))?(?: with (.+))?$/,
    build: (f, value, ballot, quoted) => ({
      type: 'Proposal',
      ballot: numberOr(ballot, f.self.ballot),
      value: value!,
      shown: f.quoted(quoted, 'Report').flat(),
    }),
    abbreviates: (written, sent) => written.shown.length === 0 && chainText(written) === chainText(sent),
    suggest: proposals,
  },
  Passed: {
    syntax: '(Proposal … from SIGNER) or (Passed … from SIGNER)',
    pattern: /^ (.+)$/,
    build(f, quoted) {
      const proof = f.quotedOne(quoted, 'Proposal', 'Passed');
      if (proof.length > 1)
        throw new Error('each link of a signature chain has one signer: nest another Passed for the next');
      const what = new Certificate(proof, true);
      return { type: 'Passed', ballot: unwrapRelay(what).proposal.ballot, what };
    },
    abbreviates: (written, sent) => chainText(written) === chainText(sent),
    suggest: relays,
  },
  Back: {
    ...VOTE,
    build: (f, value, ballot) => ({ type: 'Back', ballot: numberOr(ballot, f.self.ballot), value: value! }),
  },
  Vote: {
    ...VOTE,
    build: (f, value, ballot) => ({ type: 'Vote', ballot: numberOr(ballot, f.self.ballot), value: value! }),
  },
  Decided: {
    syntax: '(Vote … from SIGNERS)',
    pattern: /^ (.+)$/,
    build: (f, quoted) => ({
      type: 'Decided',
      votes: assemble(f.quotedOne(quoted, 'Vote'), (one) => provesChosen(f, one)),
    }),
    suggest: decisions,
  },
};

const { Passed: _, ...withoutRelays } = forms;

export const adversary: Adversary = byzantineAdversary<ServerState, LeaderlessBody>({
  names,
  forms,
  mutations,
  example: 'Vote B',
});

/** With a real leader, nobody relays proposals. */
export const adversaryWithLeader: Adversary = byzantineAdversary<ServerState, LeaderlessBody>({
  names,
  forms: withoutRelays,
  mutations,
  example: 'Vote B',
});
