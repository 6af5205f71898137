/** The safety requirements of "Paxos Made Simple", judged from what a student's acceptors have ever accepted. */
import type { History, Property } from '../../../../engine/property.ts';
import { listInWords } from '../../../../engine/words.ts';
import type { Node, NodeId, World } from '../../../../engine/world.ts';
import { type Change, changedServer, propertyOf } from '../../../../protocols/kit/judging.ts';
import { type ExerciseFinding, finding } from '../finding.ts';
import { acceptedBy, isSameProposal, type PaxosState, type Proposal, STAGE, valuesIn } from './state.ts';

type Server = Node<PaxosState>;

/** A proposal with every server that has accepted it, including those that have since moved on. */
export interface ProposalTally extends Proposal {
  readonly by: readonly NodeId[];
}

export interface PaxosHistory {
  readonly tallies: readonly ProposalTally[];
  /** Each proposal at the moment at which it reached a majority. */
  readonly chosen: readonly ProposalTally[];
}

export const history: History<PaxosHistory> = {
  start: () => ({ tallies: [], chosen: [] }),
  next(was, event) {
    const change = changedServer<Server>(event);
    // What a restart finds on disk is not a new acceptance.
    const proposal = change?.was.up && change.is.up && acceptedBy(change.is.state);
    if (!proposal) return was;
    const old = was.tallies.find((one) => isSameProposal(one, proposal));
    if (old?.by.includes(change.is.id)) return was;
    const tally = { ...proposal, by: [...(old?.by ?? []), change.is.id].sort() };
    return {
      tallies: old ? was.tallies.map((one) => (one === old ? tally : one)) : [...was.tallies, tally],
      chosen: tally.by.length === (event.after.nodes.length >> 1) + 1 ? [...was.chosen, tally] : was.chosen,
    };
  },
};

/** Checks a server whose accepted proposal or learned value has changed. */
type Judge = (change: Change<Server>, history: PaxosHistory, world: World) => ExerciseFinding | undefined;

const validity: Judge = (
  {
    is: {
      id,
      state: { acceptedValue },
    },
  },
  _,
  world,
) =>
  acceptedValue === null || valuesIn(world).includes(acceptedValue)
    ? undefined
    : finding(
        [id, acceptedValue],
        `${id} accepted '${acceptedValue.slice(0, 40)}', which no server was asked to propose.`,
      );

/** A server that knows the result can answer with that instead. */
const proposalKept: Judge = ({ was, is: { id, state } }) =>
  was.state.acceptedValue !== null && state.acceptedValue === null && state.learned === null
    ? finding(
        [id, was.state.acceptedValue],
        `${id} had accepted ${was.state.acceptedValue}, which may be chosen, but replaced it with null.`,
      )
    : undefined;

const oneValuePerBallot: Judge = ({ is: { id, state } }, { tallies }) => {
  const own = acceptedBy(state);
  const other = own && tallies.find(({ ballot, value }) => ballot === own.ballot && value !== own.value);
  return (
    other &&
    finding(
      [id, own.value, ...other.by, other.value],
      `Ballot ${own.ballot} has two values: ${listInWords(other.by)} accepted ${other.value} in it, and then ${id} accepted ${own.value}.`,
    )
  );
};

const agreement: Judge = (_, { chosen }) => {
  const inWords = ({ by, value, ballot }: ProposalTally): string =>
    `${listInWords(by)} accepted ${value} in ballot ${ballot}`;
  const second = chosen.find(({ value }) => value !== chosen[0]!.value);
  return (
    second &&
    finding(
      [...chosen[0]!.by, chosen[0]!.value, ...second.by, second.value],
      `Two values are chosen: ${inWords(chosen[0]!)}, and ${inWords(second)}.`,
    )
  );
};

const learnsChosen: Judge = (
  {
    was,
    is: {
      id,
      state: { learned },
    },
  },
  { chosen, tallies },
  { nodes },
) => {
  if (learned === null && was.state.learned !== null)
    return finding(
      [id, was.state.learned],
      `${id} had learned ${was.state.learned}, but replaced it with null.`,
    );
  if (learned === null || chosen.some(({ value }) => value === learned)) return undefined;
  if (chosen[0])
    return finding(
      [id, learned, chosen[0].value],
      `${id} learned ${learned}, but ${chosen[0].value} is chosen.`,
    );
  const own = tallies.filter(({ value }) => value === learned);
  const reason =
    own.length === 0
      ? 'no server has accepted it'
      : own.length === 1
        ? `of the ${nodes.length} servers, only ${listInWords(own[0]!.by)} accepted it`
        : 'no majority has accepted it in the same ballot';
  return finding(
    [id, learned, ...(own.length === 1 ? own[0]!.by : [])],
    `${id} learned ${learned}, which is not chosen: ${reason}.`,
  );
};

const PROPERTIES: readonly (readonly [id: string, from: number, name: string, says: string, judge: Judge])[] =
  [
    ['VALID', 1, 'Validity', 'Only a value that was proposed is accepted.', validity],
    ['AGREE', 1, 'Agreement', 'Only one value is chosen.', agreement],
    ['LEARN', 1, 'Learning', 'A server learns a value only if it is chosen.', learnsChosen],
    [
      'KEPT',
      STAGE.rivals,
      'Proposals are kept',
      'An acceptor gives up a proposal only for another.',
      proposalKept,
    ],
    ['BALLOT', STAGE.rivals, 'One value per ballot', 'A ballot proposes only one value.', oneValuePerBallot],
  ];

const isAlike = (a: PaxosState, b: PaxosState): boolean =>
  a.acceptedBallot === b.acceptedBallot && a.acceptedValue === b.acceptedValue && a.learned === b.learned;

export const propertiesAt = (stage: number): Readonly<Record<string, Property<PaxosHistory>>> =>
  Object.fromEntries(
    PROPERTIES.filter(([, from]) => from <= stage).map(([id, , name, says, judge]) => [
      id,
      propertyOf<PaxosHistory>(id, { name, says, cite: 'Paxos Made Simple, §2' }, (event, past) => {
        const { was, is } = changedServer<Server>(event) ?? {};
        const found =
          was?.up && is?.up && !isAlike(was.state, is.state) && judge({ was, is }, past, event.after);
        return found ? { ...found, nodes: [is.id] } : undefined;
      }),
    ]),
  );
