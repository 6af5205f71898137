/** Lesson claims and verbs for Paxos. */
import type { Action } from '../../engine/action.ts';
import type { ClaimContext, ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import { type Message, type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { mayAccept, mayPromise } from './acceptor.ts';
import { acceptorsOf, idsIn, learnersOf, proposersOf } from './roles.ts';
import {
  claim,
  each,
  messagesSent,
  messagesWere,
  deliverAllMatching,
  type ClaimResult,
  unless,
  verb,
} from '../kit/phrases.ts';
import type { Chosen, PaxosHistory } from './history.ts';
import { isUsable } from './proposer.ts';
import type { AcceptorState, LearnerState, PaxosBody, ProposerState } from './state.ts';
import { atBallot } from './words.ts';

const some = (names: readonly NodeId[]): string => listInWords(names) || 'nobody';

/** Throws if the node is not an acceptor. */
function acceptorAt(world: World, id: NodeId): Node<AcceptorState> {
  const all = acceptorsOf(idsIn(world));
  if (!all.includes(id)) throw new Error(`${id} is not an acceptor: the acceptors are ${some(all)}`);
  return nodeOf(world, id) as Node<AcceptorState>;
}

/** Throws if the node is not a proposer. */
function proposerAt(world: World, id: NodeId): Node<ProposerState> {
  const all = proposersOf(idsIn(world));
  if (!all.includes(id)) throw new Error(`${id} is not a proposer: the proposers are ${some(all)}`);
  return nodeOf(world, id) as Node<ProposerState>;
}

/** The value that a learner or proposer knows to be chosen. */
function knowledge(world: World, id: NodeId): string | null {
  const { kind, state } = nodeOf(world, id);
  const { chosen = null } = state as Partial<LearnerState>;
  if (chosen) return chosen.v;
  if (kind === 'acceptor') throw new Error(`${id} is an acceptor, so it does not learn the chosen value`);
  const { phase, value } = state as Partial<ProposerState>;
  return phase === 'done' ? (value ?? null) : null;
}

const chosenIn = ({ history }: ClaimContext): readonly Chosen[] => (history as PaxosHistory).chosen;

const chosenInWords = (scene: ClaimContext): string => {
  const chosen = chosenIn(scene);
  return chosen.length === 0
    ? 'nothing is chosen'
    : `${listInWords(chosen.map(({ n, v }) => atBallot(v, n)))} is chosen`;
};

/** The context for predicting an acceptor's reply. */
const acceptorContext = (world: World, id: NodeId) => ({
  self: acceptorAt(world, id).state,
  isEnabled: (rule: string) => !world.off.includes(rule),
});

/** The nodes that this node has rejected since the lesson step began. */
const refusals = ({ events }: ClaimContext, node: NodeId): readonly (NodeId | undefined)[] =>
  events.flatMap(({ fired }) =>
    fired
      .filter((one) => one.node === node)
      .flatMap(({ notes }) =>
        notes
          .filter(({ what, because }) => what === 'refused' && because === 'promised')
          .map(({ about }) => about),
      ),
  );

/** The acceptors that a phrase names. */
function acceptorsNamed(world: World, nodes: unknown): readonly Node<AcceptorState>[] {
  const all = acceptorsOf(idsIn(world)).map((id) => acceptorAt(world, id));
  if (nodes === 'all') return all;
  if (nodes === 'live') return all.filter(({ up }) => up);
  return (nodes as readonly NodeId[]).map((id) => acceptorAt(world, id));
}

/** Tests the named acceptors, and describes the first that fails. */
const eachAcceptor = (
  world: World,
  nodes: unknown,
  holds: (state: AcceptorState) => boolean,
  instead: (state: AcceptorState) => string,
): ClaimResult =>
  each(
    acceptorsNamed(world, nodes),
    ({ state }) => holds(state),
    ({ id, state }) => `${id} ${instead(state)}`,
  );

const hasPromised = ({ np }: AcceptorState): string => (np === 0 ? 'promised nothing' : `promised ${np}`);
const hasAccepted = ({ na, va }: AcceptorState): string =>
  na === 0 ? 'accepted nothing' : `accepted ${va} at ${na}`;

/** The value of a proposer's current or successful phase 2. */
const proposal = ({ phase, value }: ProposerState): string | null =>
  phase === 'accepting' || phase === 'done' ? value : null;

/** Whether an acceptor's Promise for a ballot, in flight at some point of this step, reports this proposal. */
function reported(
  { before, events }: ClaimContext,
  id: NodeId,
  ballot: number,
  proposal: string,
): ClaimResult {
  const promise = [before, ...events.map(({ world }) => world)]
    .flatMap(({ inFlight }) => inFlight as readonly Message<PaxosBody>[])
    .find(({ from, body }) => from === id && body.type === 'Promise' && body.n === ballot)?.body;
  if (promise?.type !== 'Promise') return `${id} sent no Promise for ${ballot} in this step`;
  const report = promise.na === 0 ? 'nothing' : atBallot(promise.va!, promise.na);
  return unless(report === proposal, `${id} reported ${report}`);
}

export const claims: readonly ClaimSpec[] = [
  claim<{ nodes: unknown; number: number }>(
    '{nodes} promised {number}',
    'A1 promised 9001',
    ({ world }, { nodes, number }) => eachAcceptor(world, nodes, ({ np }) => np === number, hasPromised),
  ),
  claim<{ nodes: unknown }>('{nodes} promised nothing', 'A3 promised nothing', ({ world }, { nodes }) =>
    eachAcceptor(world, nodes, ({ np }) => np === 0, hasPromised),
  ),
  claim<{ nodes: unknown; word: string; number: number }>(
    '{nodes} accepted {word} at {number}',
    'A1 accepted cat at 9001',
    ({ world }, { nodes, word, number }) =>
      eachAcceptor(world, nodes, ({ na, va }) => na === number && va === word, hasAccepted),
  ),
  claim<{ nodes: unknown }>('{nodes} accepted nothing', 'A3 accepted nothing', ({ world }, { nodes }) =>
    eachAcceptor(world, nodes, ({ na }) => na === 0, hasAccepted),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} would accept {number}',
    'A1 would accept 9002',
    ({ world }, { node, number }) =>
      unless(
        mayAccept(acceptorContext(world, node), number),
        `no: ${node} ${hasPromised(acceptorAt(world, node).state)}`,
      ),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} would not accept {number}',
    'A1 would not accept 9000',
    ({ world }, { node, number }) =>
      unless(
        !mayAccept(acceptorContext(world, node), number),
        `it would: ${node} ${hasPromised(acceptorAt(world, node).state)}`,
      ),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} would promise {number}',
    'A1 would promise 9002',
    ({ world }, { node, number }) =>
      unless(
        mayPromise(acceptorContext(world, node), number),
        `no: ${node} ${hasPromised(acceptorAt(world, node).state)}`,
      ),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} would not promise {number}',
    'A1 would not promise 9000',
    ({ world }, { node, number }) =>
      unless(
        !mayPromise(acceptorContext(world, node), number),
        `it would: ${node} ${hasPromised(acceptorAt(world, node).state)}`,
      ),
  ),
  claim<{ word: string }>('{word} is chosen', 'cat is chosen', (scene, { word }) =>
    unless(
      chosenIn(scene).some(({ v }) => v === word),
      chosenInWords(scene),
    ),
  ),
  claim<{ word: string; number: number }>(
    '{word} is chosen at {number}',
    'cat is chosen at 9001',
    (scene, { word, number }) =>
      unless(
        chosenIn(scene).some(({ n, v }) => n === number && v === word),
        chosenInWords(scene),
      ),
  ),
  claim('nothing is chosen', 'nothing is chosen', (scene) =>
    unless(chosenIn(scene).length === 0, chosenInWords(scene)),
  ),
  claim('something is chosen', 'something is chosen', (scene) =>
    unless(chosenIn(scene).length > 0, chosenInWords(scene)),
  ),
  claim<{ node: NodeId; word: string }>(
    '{node} proposes {word}',
    'P2 proposes cat',
    ({ world }, { node, word }) => {
      const value = proposal(proposerAt(world, node).state);
      return unless(value === word, `${node} proposes ${value ?? 'nothing'}`);
    },
  ),
  claim<{ node: NodeId }>('{node} proposes nothing', 'P2 proposes nothing', ({ world }, { node }) => {
    const value = proposal(proposerAt(world, node).state);
    return unless(value === null, `${node} proposes ${value}`);
  }),
  claim<{ node: NodeId; choice: string }>(
    '{node} is idle|preparing|accepting|done',
    'P1 is preparing',
    ({ world }, { node, choice }) => {
      const { up, state } = proposerAt(world, node);
      return unless(up && state.phase === choice, `${node} is ${up ? state.phase : 'down'}`);
    },
  ),
  claim<{ node: NodeId; number: number }>(
    'ballot of {node} is {number}',
    'ballot of P1 is 9001',
    ({ world }, { node, number }) => {
      const { ballot, myn } = proposerAt(world, node).state;
      const at = ballot === 0 ? myn : ballot;
      return unless(at === number, at === 0 ? `${node} has started no ballot` : `it is ${at}`);
    },
  ),
  claim<{ node: NodeId; number: number }>(
    'promises of {node} are {number}',
    'promises of P2 are 3',
    ({ world }, { node, number }) => {
      const { promises } = proposerAt(world, node).state;
      return unless(
        promises.length === number,
        `${node} has ${promises.length}${promises.length > 0 ? `: ${listInWords(promises.map(({ from }) => from))}` : ''}`,
      );
    },
  ),
  claim<{ node: NodeId; node2: NodeId }>(
    '{node} refused {node}',
    'A2 refused P1',
    (scene, { node, node2 }) => {
      const whom = refusals(scene, acceptorAt(scene.world, node).id);
      return unless(
        whom.includes(proposerAt(scene.world, node2).id),
        whom.length === 0
          ? `${node} refused nobody`
          : `${node} refused ${some([...new Set(whom)].map((id) => id ?? ''))}`,
      );
    },
  ),
  claim<{ node: NodeId; word: string }>(
    '{node} knows {word}',
    'L1 knows cat',
    ({ world }, { node, word }) => {
      const known = knowledge(world, node);
      return unless(known === word, `${node} knows ${known ?? 'nothing'}`);
    },
  ),
  claim<{ node: NodeId }>('{node} knows nothing', 'L1 knows nothing', ({ world }, { node }) => {
    const known = knowledge(world, node);
    return unless(known === null, `${node} knows ${known}`);
  }),
  claim<{ node: NodeId; word: string; number: number; number2: number }>(
    '{node} reported {word} at {number} for {number}',
    'A1 reported cat at 8999 for 9001',
    (scene, { node, word, number, number2 }) => reported(scene, node, number2, atBallot(word, number)),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} reported nothing for {number}',
    'A2 reported nothing for 9001',
    (scene, { node, number }) => reported(scene, node, number, 'nothing'),
  ),
  claim<{ node: NodeId }>('{node} acts as leader', 'P2 acts as leader', ({ world }, { node }) => {
    const { up, state } = proposerAt(world, node);
    if (world.setup.options.leader !== 'one') return 'this cluster elects no leader';
    return up ? unless(state.leader === node, `${node} follows ${state.leader}`) : `${node} is down`;
  }),
  messagesSent,
  messagesWere('Promise'),
];

/** Throws if the proposer is down. */
function requireRunning(driver: ScriptDriver, id: NodeId): ProposerState {
  const { up, state } = proposerAt(driver.world, id);
  if (!up) throw new Error(`${id} is down: restart it first`);
  return state;
}

/** Submits a value; throws if the proposer would refuse it. */
function propose(driver: ScriptDriver, id: NodeId, value: string, number?: number): void {
  const state = requireRunning(driver, id);
  const { chosen = null } = state as Partial<LearnerState>;
  if (chosen) throw new Error(`${id} knows that ${chosen.v} is chosen, so it proposes nothing`);
  const { options } = driver.world.setup;
  const self = nodeOf(driver.world, id).state as ProposerState & AcceptorState;
  if (number !== undefined && !isUsable({ self, options, id }, number, proposersOf(idsIn(driver.world))))
    throw new Error(`${id} cannot use ballot ${number}: it belongs to another proposer or is too low`);
  const command = `${value.trim()}${number === undefined ? '' : ` at ${number}`}`;
  driver.perform({ kind: 'command', node: id, command });
}

/** Starts a proposer's next ballot, ending its backoff or current ballot. */
function retry(driver: ScriptDriver, id: NodeId): void {
  if (requireRunning(driver, id).own === null) throw new Error(`${id} has nothing to propose`);
  if (nodeOf(driver.world, id).timers.backoff) driver.perform({ kind: 'fire', node: id, timer: 'backoff' });
  else driver.perform({ kind: 'command', node: id, command: 'retry' });
}

type Flight = World['inFlight'][number];

/** Runs one phase with some acceptors, and drops the other requests. `noun` names the request in errors. */
function exchange(
  driver: ScriptDriver,
  id: NodeId,
  nodes: unknown,
  noun: string,
  questions: readonly string[],
  answers: readonly string[],
): void {
  const { ballot, phase } = requireRunning(driver, id);
  const isQuestion = ({ from, body }: Flight): boolean => {
    const { n = ballot } = body as Partial<Extract<PaxosBody, { readonly n: number }>>;
    return from === id && questions.includes(body.type) && n === ballot;
  };
  const asked = driver.world.inFlight.filter(isQuestion).map(({ to }) => to);
  if (asked.length === 0) throw new Error(`no ${noun} from ${id} is in flight: it is ${phase}`);
  const reached =
    nodes === 'all' || nodes === 'live' ? asked : (nodes as readonly NodeId[]).filter((node) => node !== id);
  const missed = reached.find((node) => !asked.includes(node));
  if (missed !== undefined)
    throw new Error(`no ${noun} from ${id} to ${missed} is in flight, only to ${some(asked)}`);
  const concerns = (message: Flight): boolean =>
    isQuestion(message)
      ? reached.includes(message.to)
      : reached.includes(message.from) && isAnswer(message, ballot, answers);
  // Drop first, so that the last event shown is a reply.
  driver.dropAll((message) => isQuestion(message) && !reached.includes(message.to));
  deliverAllMatching(driver, concerns);
}

const isAnswer = ({ body }: Message, ballot: number, types: readonly string[]): boolean =>
  types.includes(body.type) && (body as Extract<PaxosBody, { readonly n: number }>).n === ballot;

export const verbs: readonly VerbSpec[] = [
  verb<{ text: string; node: NodeId }>(
    'propose {text} by {node}',
    'The proposer starts a ballot for this value. Its messages stay in flight.',
    (driver, { text, node }) => propose(driver, node, text),
  ),
  verb<{ text: string; node: NodeId; number: number }>(
    'propose {text} by {node} at {number}',
    'The same, with this ballot number.',
    (driver, { text, node, number }) => propose(driver, node, text, number),
  ),
  verb<{ node: NodeId }>('retry {node}', 'The proposer starts its next ballot.', (driver, { node }) =>
    retry(driver, node),
  ),
  verb<{ node: NodeId; nodes: unknown }>(
    'prepare {node} with {nodes}',
    'Delivers its Prepares to these acceptors only, and their replies. Any Accepts stay in flight.',
    (driver, { node, nodes }) => exchange(driver, node, nodes, 'Prepare', ['Prepare'], ['Promise', 'Nack']),
  ),
  verb<{ node: NodeId; nodes: unknown }>(
    'accept {node} with {nodes}',
    'Delivers its Accepts to these acceptors only, and their replies.',
    (driver, { node, nodes }) =>
      exchange(driver, node, nodes, 'Accept', ['Accept', 'Direct'], ['Accepted', 'Nack']),
  ),
];

/** Once a value has been submitted, the nodes that have yet to learn the decision. */
export function waiting(world: World): readonly NodeId[] {
  const idsOf = idsIn(world);
  const proposers = proposersOf(idsOf);
  if (proposers.every((id) => proposerAt(world, id).state.own === null)) return [];
  return [...new Set([...proposers, ...learnersOf(idsOf)])].filter(
    (id) =>
      knowledge(world, id) === null &&
      (nodeOf(world, id).kind !== 'proposer' || proposerAt(world, id).state.own !== null),
  );
}

const SAMPLE_VALUES = ['cat', 'dog', 'owl', 'fox', 'hen', 'bat'];

/** The workload: a value for each proposer that is not busy. */
export function requests(world: World): readonly Action[] {
  const value = SAMPLE_VALUES[Math.floor(world.now / 7) % SAMPLE_VALUES.length]!;
  return proposersOf(idsIn(world))
    .map((id) => world.nodes[world.setup.cluster.index.get(id)!]!)
    .filter(({ up, state }) => up && ['idle', 'done'].includes((state as ProposerState).phase))
    .map(({ id }) => ({ kind: 'command', node: id, command: value }));
}
