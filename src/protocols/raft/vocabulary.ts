/** Lesson claims and verbs, and the workload, for Raft. */
import type { Action } from '../../engine/action.ts';
import type { Electability } from '../../engine/view-model.ts';
import type { ClaimContext, ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { indexOf, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { committedEntries, type RaftHistory, type Server, serversOf } from './history.ts';
import { serverAt } from './view-model.ts';
import { properties } from './properties.ts';
import {
  claim,
  each,
  fireTimerReaching,
  isBetween,
  messagesWere,
  deliverAllMatching,
  type ClaimResult,
  unless,
  verb,
} from '../kit/phrases.ts';
import type { ClientState } from '../kit/client.ts';
import { clientClaims, replicaWords, withConflictingReads, withReads } from '../kit/replicas.ts';
import { allMembers, membersInWords } from './configuration.ts';
import { readsByLog } from './shared-steps.ts';
import { TAKE_SNAPSHOT } from './snapshots.ts';
import { candidacyOf, wouldVote } from './electable.ts';
import { type RaftBody, termAt } from './state.ts';
import { switches } from './switches.ts';
import { listInWords } from '../../engine/words.ts';

const words = replicaWords(serversOf, serverAt);
const { named, leadersOf, requireLeader, timeout } = words;

const termsOf = ({ state }: Server): readonly number[] => state.log.slice(1).map(({ term }) => term);
const commandsOf = ({ state }: Server): readonly string[] => state.log.slice(1).map(({ command }) => command);
const inWords = (list: readonly (string | number)[]): string =>
  list.length > 0 ? list.join(' ') : 'nothing';

const countIs = (actual: number, claimed: number): ClaimResult =>
  unless(actual === claimed, `it is ${actual}`);

/** The servers that would vote for the candidate in a new term. */
const votesFor = ({ votes }: Electability): readonly NodeId[] =>
  votes.flatMap(({ node, answer }) => (answer === 'yes' ? [node] : []));

function electable({ world }: ClaimContext, id: NodeId): ClaimResult {
  const candidacy = candidacyOf(world, serverAt(world, id));
  if (candidacy.ineligible === 'down') return `${id} is down`;
  const asked = candidacy.votes.filter(({ answer }) => answer !== 'outside');
  return unless(candidacy.wins, `${id} would get ${votesFor(candidacy).length} of ${asked.length} votes`);
}

function notesOf(
  scene: ClaimContext,
  what: string,
): readonly {
  readonly node: NodeId;
  readonly rule: string;
  readonly about?: NodeId;
  readonly because?: string;
}[] {
  return scene.events.flatMap(({ fired }) =>
    fired.flatMap(({ node, rule, notes }) =>
      notes.filter((note) => note.what === what).map((note) => ({ ...note, node, rule })),
    ),
  );
}

export const claims: readonly ClaimSpec[] = [
  ...words.claims,
  claim<{ node: NodeId; choice: string }>('{node} is down|up', 'S3 is down', ({ world }, { node, choice }) =>
    unless(
      world.nodes[indexOf(world.setup.cluster, node)]!.up === (choice === 'up'),
      `${node} is ${choice === 'up' ? 'down' : 'up'}`,
    ),
  ),
  claim<{ number: number; node: NodeId }>(
    'leader of term {number} is {node}',
    'leader of term 2 is S1',
    ({ world }, { number, node }) => {
      const leader = leadersOf(world).find(({ state }) => state.currentTerm === number);
      return unless(leader?.id === node, leader ? `it is ${leader.id}` : `term ${number} has no leader now`);
    },
  ),
  claim<{ number: number }>(
    'term {number} has no leader',
    'term 1 has no leader',
    ({ world }, { number }) => {
      const leader = leadersOf(world).find(({ state }) => state.currentTerm === number);
      return unless(leader === undefined, `${leader?.id} leads it`);
    },
  ),
  claim<{ nodes: unknown; number: number }>(
    'term of {nodes} is {number}',
    'term of every node is 2',
    ({ world }, { nodes, number }) =>
      each(
        named(world, nodes),
        ({ state }) => state.currentTerm === number,
        ({ id, state }) => `${id} is in term ${state.currentTerm}`,
      ),
  ),
  claim<{ nodes: unknown; numbers: readonly number[] }>(
    'log of {nodes} is {numbers}',
    'log of S1 is 1 1 2',
    ({ world }, { nodes, numbers }) =>
      each(
        named(world, nodes),
        (server) => inWords(termsOf(server)) === inWords(numbers),
        (server) => `the log of ${server.id} is ${inWords(termsOf(server))}`,
      ),
  ),
  claim<{ nodes: unknown; text: string }>(
    'commands of {nodes} are {text}',
    'commands of S1 are X=3 Y=8',
    ({ world }, { nodes, text }) =>
      each(
        named(world, nodes),
        (server) => inWords(commandsOf(server)) === text.trim().replace(/\s+/g, ' '),
        (server) => `the commands of ${server.id} are ${inWords(commandsOf(server))}`,
      ),
  ),
  claim<{ nodes: unknown; number: number }>(
    'commitIndex of {nodes} is {number}',
    'commitIndex of S1 is 3',
    ({ world }, { nodes, number }) =>
      each(
        named(world, nodes),
        ({ state }) => state.commitIndex === number,
        ({ id, state }) => `${id} has commitIndex ${state.commitIndex}`,
      ),
    ['commit of {nodes} is {number}'],
  ),
  claim<{ node: NodeId }>('electable {node}', 'electable S2', (scene, { node }) => electable(scene, node)),
  claim<{ node: NodeId }>('not electable {node}', 'not electable S3', (scene, { node }) => {
    return unless(
      electable(scene, node) !== true,
      `${node} would get ${listInWords(votesFor(candidacyOf(scene.world, serverAt(scene.world, node))))}`,
    );
  }),
  claim<{ node: NodeId; number: number }>(
    'rejections of {node} are {number}',
    'rejections of S3 are 2',
    (scene, { node, number }) => {
      const count = notesOf(scene, 'refused').filter(
        (note) => note.node === node && note.rule === 'AE.2',
      ).length;
      return unless(count === number, `there were ${count}`);
    },
    ['refusals of {node} are {number}'],
  ),
  claim<{ node: NodeId; node2: NodeId; word: string }>(
    '{node} rejected {node} because {word}',
    'S2 rejected S1 because log',
    (scene, args) => {
      const reasons = notesOf(scene, 'refused').filter(
        (note) => note.node === args.node && note.about === args.node2,
      );
      if (reasons.length === 0) return `${args.node} did not reject ${args.node2}`;
      return unless(
        reasons.some((note) => note.because === args.word),
        `the reason was ${listInWords([...new Set(reasons.map((note) => note.because!))])}`,
      );
    },
    ['{node} refused {node} because {word}'],
  ),
  claim<{ node: NodeId; node2: NodeId }>(
    '{node} voted for {node}',
    'S2 voted for S1',
    ({ world }, { node, node2 }) => {
      const { votedFor, currentTerm } = serverAt(world, node).state;
      return unless(
        votedFor === node2,
        votedFor
          ? `in term ${currentTerm} it voted for ${votedFor}`
          : `in term ${currentTerm} it has not voted`,
      );
    },
  ),
  claim<{ node: NodeId; number: number }>(
    'votes of {node} are {number}',
    'votes of S1 are 3',
    ({ world }, { node, number }) => {
      const { votesGranted } = serverAt(world, node).state;
      return unless(votesGranted.length === number, `it has ${votesGranted.length}`);
    },
  ),
  claim<{ node: NodeId; node2: NodeId; number: number }>(
    'nextIndex of {node} at {node} is {number}',
    'nextIndex of S3 at S1 is 6',
    ({ world }, { node, node2, number }) => {
      const next = serverAt(world, node2).state.nextIndex[node];
      return unless(next === number, next === undefined ? `${node2} has no nextIndex` : `it is ${next}`);
    },
    ['next of {node} at {node} is {number}'],
  ),
  claim<{ node: NodeId; node2: NodeId; number: number }>(
    'matchIndex of {node} at {node} is {number}',
    'matchIndex of S3 at S1 is 5',
    ({ world }, { node, node2, number }) => {
      const match = serverAt(world, node2).state.matchIndex[node];
      return unless(match === number, match === undefined ? `${node2} has no matchIndex` : `it is ${match}`);
    },
  ),
  claim<{ nodes: unknown; text: string }>(
    'members of {nodes} are {text}',
    'members of S1 are S1 S2 S3 + S3 S4 S5',
    ({ world }, { nodes, text }) =>
      each(
        named(world, nodes),
        ({ state }) => (membersInWords(state.members) || 'none') === text.trim().replace(/\s+/g, ' '),
        ({ id, state }) => `${id} uses ${membersInWords(state.members) || 'none'}`,
      ),
    ['members of {nodes} is {text}'],
  ),
  claim<{ nodes: unknown; number: number }>(
    'snapshot of {nodes} is {number}',
    'snapshot of S1 is 5',
    ({ world }, { nodes, number }) =>
      each(
        named(world, nodes),
        ({ state }) => (state.snapshot?.index ?? 0) === number,
        ({ id, state }) =>
          state.snapshot ? `the snapshot of ${id} covers ${state.snapshot.index}` : `${id} has no snapshot`,
      ),
  ),
  claim<{ nodes: unknown; number: number }>(
    'lastApplied of {nodes} is {number}',
    'lastApplied of S1 is 3',
    ({ world }, { nodes, number }) =>
      each(
        named(world, nodes),
        ({ state }) => state.lastApplied === number,
        ({ id, state }) => `${id} has applied ${state.lastApplied}`,
      ),
    ['applied of {nodes} is {number}'],
  ),
  ...clientClaims,
  claim<{ node: NodeId; text: string }>(
    '{node} refused to change because {text}',
    'S1 refused to change because own term',
    (scene, { node, text }) => {
      const reasons = notesOf(scene, 'refused').filter((note) => note.node === node && note.rule === 'CF.1n');
      return unless(
        reasons.some(({ because }) => because === text.trim()),
        reasons.length === 0
          ? `${node} refused no change`
          : `the reason was ${listInWords(reasons.map(({ because }) => because!))}`,
      );
    },
  ),
  claim<{ node: NodeId; node2: NodeId }>('{node} ignored {node}', 'S2 ignored S4', (scene, { node, node2 }) =>
    unless(
      notesOf(scene, 'ignored').some((note) => note.node === node && note.about === node2),
      `${node} did not ignore ${node2}`,
    ),
  ),
  claim<{ node: NodeId; node2: NodeId }>(
    '{node} would vote for {node}',
    'S2 would vote for S1',
    ({ world }, { node, node2 }) =>
      unless(
        wouldVote(serverAt(world, node2), serverAt(world, node)),
        `the log of ${node} is more up to date`,
      ),
  ),
  claim<{ node: NodeId; number: number }>(
    'replies to {node} are {number}',
    'replies to C1 are 1',
    ({ world }, { node, number }) => {
      const { kind, state } = nodeOf(world, node);
      if (kind !== 'client') throw new Error(`${node} is not a client`);
      const { length } = (state as ClientState).answers;
      return unless(length === number, `${node} has had ${length}`);
    },
    ['answers to {node} are {number}'],
  ),
  messagesWere('AppendEntries'),
  claim<{ number: number; nodes: unknown; text: string }>(
    'entry {number} of {nodes} is {text}',
    'entry 2 of S1 is X=3',
    ({ world }, { number, nodes, text }) =>
      each(
        named(world, nodes),
        ({ state }) => state.log.at(number)?.command === text.trim(),
        ({ id, state }) => `${id} has ${state.log.at(number)?.command ?? 'nothing'}`,
      ),
  ),
  claim<{ node: NodeId; number: number; number2: number }>(
    'entry {number} of {node} has term {number}',
    'entry 2 of S1 has term 1',
    ({ world }, { number, node, number2 }) =>
      countIs(serverAt(world, node).state.log.at(number)?.term ?? 0, number2),
  ),
  claim<{ node: NodeId; number: number }>(
    'last index of {node} is {number}',
    'last index of S1 is 3',
    ({ world }, { node, number }) => countIs(serverAt(world, node).state.log.length, number),
  ),
  claim<{ number: number }>(
    'committed entries are {number}',
    'committed entries are 3',
    ({ history }, { number }) => countIs(committedEntries(history as RaftHistory).length, number),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} would get {number} votes',
    'S1 would get 3 votes',
    ({ world }, { node, number }) =>
      countIs(votesFor(candidacyOf(world, serverAt(world, node))).length, number),
  ),
  claim<{ node: NodeId; node2: NodeId }>(
    '{node} has a session for {node}',
    'S1 has a session for C1',
    ({ world }, { node, node2 }) => Object.hasOwn(serverAt(world, node).state.sessions, node2),
  ),
  claim<{ word: string; node: NodeId }>(
    '{word} is on at {node}',
    'SW-PREVOTE is on at S1',
    ({ world }, { word, node }) => {
      if (!Object.hasOwn(switches, word)) throw new Error(`Raft has no switch ${word}`);
      const off = [...world.off, ...(nodeOf(world, node).faults?.off ?? [])];
      return unless(!off.includes(word), 'it is off');
    },
  ),
  claim('at most one leader per term', 'at most one leader per term', ({ broken }) =>
    unless(!broken.includes('I1'), `${properties.I1!.name} is violated`),
  ),
  claim(
    'never two different committed entries at one index',
    'never two different committed entries at one index',
    ({ broken }) => unless(!broken.includes('I5'), `${properties.I5!.name} is violated`),
  ),
];

/** The request types of an election. */
const CAMPAIGN = ['PreVote', 'RequestVote'] as const;

/** Runs an election, including any pre-vote. If `voters` is given, requests to other servers are dropped. */
function elect(driver: ScriptDriver, id: NodeId, voters?: readonly NodeId[]): void {
  timeout(driver, id);
  const isOfCampaign = ({ from, to, body }: World['inFlight'][number]): boolean => {
    const { type, term } = body as { readonly type: string; readonly term: number };
    if (CAMPAIGN.some((question) => type === question))
      return (
        from === id &&
        term === serverAt(driver.world, id).state.currentTerm + (type === 'PreVote' ? 1 : 0) &&
        (!voters || voters.includes(to))
      );
    return to === id && CAMPAIGN.some((question) => type === `${question}Reply`);
  };
  deliverAllMatching(driver, isOfCampaign);
  driver.dropAll(({ from, body }) => from === id && CAMPAIGN.some((question) => body.type === question));
}

/** Issues an administrative command; throws if the node is not a leader. */
function order(driver: ScriptDriver, node: NodeId, command: string): void {
  requireLeader(driver, node, 'cannot do that');
  driver.perform({ kind: 'command', node, command });
}

/** Delivers the matching messages between a leader and one follower, starting with a heartbeat if none is in flight. */
function replicate(
  driver: ScriptDriver,
  leader: NodeId,
  follower: NodeId,
  which: (body: RaftBody) => boolean,
): void {
  requireLeader(driver, leader, 'sends no entries');
  if (!driver.world.inFlight.some(({ from, to }) => from === leader && to === follower))
    fireTimerReaching(driver, leader, 'heartbeat', [follower]);
  deliverAllMatching(
    driver,
    (message) => isBetween(leader, follower)(message) && which(message.body as RaftBody),
  );
}

export const verbs: readonly VerbSpec[] = [
  ...words.verbs,
  verb<{ node: NodeId }>(
    'elect {node}',
    'The server starts an election, and all reachable servers reply.',
    (driver, { node }) => elect(driver, node),
  ),
  verb<{ node: NodeId; nodes: readonly NodeId[] }>(
    'elect {node} with {nodes}',
    'The server starts an election, and only these servers reply.',
    (driver, { node, nodes }) => elect(driver, node, nodes),
  ),
  verb<{ node: NodeId; node2: NodeId }>(
    'replicate {node} -> {node}',
    'The leader brings only this follower up to date.',
    (driver, { node, node2 }) => replicate(driver, node, node2, () => true),
    ['rep {node} -> {node}'],
  ),
  verb<{ node: NodeId; node2: NodeId }>(
    'backtrack {node} -> {node}',
    'Like replicate, but the AppendEntries that would pass the consistency check stays in flight.',
    (driver, { node, node2 }) =>
      replicate(
        driver,
        node,
        node2,
        (body) =>
          body.type !== 'AppendEntries' ||
          termAt(serverAt(driver.world, node2).state.log, body.prevLogIndex) !== body.prevLogTerm,
      ),
  ),
  verb<{ node: NodeId }>(
    'snapshot {node}',
    'The server compacts its applied entries.',
    (driver, { node }) => {
      words.requireRunning(driver, node);
      driver.perform({ kind: 'command', node, command: TAKE_SNAPSHOT });
    },
  ),
  verb<{ nodes: unknown; node: NodeId }>(
    'change members to {nodes} at {node}',
    'The leader starts a membership change.',
    (driver, { nodes, node }) =>
      order(
        driver,
        node,
        `change members to ${named(driver.world, nodes)
          .map(({ id }) => id)
          .join(' ')}`,
      ),
  ),
  verb<{ node: NodeId; node2: NodeId }>(
    'add {node} at {node}',
    'The leader adds the server.',
    (driver, { node, node2 }) => order(driver, node2, `add ${node}`),
  ),
  verb<{ node: NodeId; node2: NodeId }>(
    'remove {node} at {node}',
    'The leader removes the server.',
    (driver, { node, node2 }) => order(driver, node2, `remove ${node}`),
  ),
  verb<{ node: NodeId; node2: NodeId }>(
    'transfer {node} -> {node}',
    'The leader transfers leadership to the server.',
    (driver, { node, node2 }) => order(driver, node, `hand over to ${node2}`),
  ),
  verb<{ node: NodeId; word: string; node2: NodeId }>(
    'ask {node} to read {word} at {node}',
    'The client reads a value from the server.',
    (driver, { node, word, node2 }) => {
      if (nodeOf(driver.world, node).kind !== 'client') throw new Error(`${node} is not a client`);
      driver.perform({ kind: 'command', node, command: `${word}?`, to: node2 });
    },
  ),
  verb<{ nodes: unknown }>(
    'end stickiness of {nodes}',
    'Their minimum election timeout passes, so they may vote again.',
    (driver, { nodes }) => {
      for (const { id, timers } of named(driver.world, nodes))
        if (timers.lull) driver.perform({ kind: 'fire', node: id, timer: 'lull' });
    },
    ['lull {nodes}'],
  ),
];

/** The workload of writes and reads. Only a client's read can bypass the log. */
export function requests(world: World): readonly Action[] {
  const mayBeStale = !readsByLog(world.setup) && world.setup.cluster.byKind.has('client');
  return (mayBeStale ? withConflictingReads : withReads)(world, words.requests(world));
}

/** The commands that add or remove one server. */
const changesOf = ({ state }: Server, servers: readonly NodeId[]): readonly string[] => {
  const now = state.members.next ?? state.members.voters;
  return [
    ...servers.filter((id) => !now.includes(id)).map((id) => `add ${id}`),
    ...(now.length > 1 ? now.map((id) => `remove ${id}`) : []),
  ];
};

/** The administrative workload: snapshots, membership changes and transfers. */
export function adminCommands(world: World): readonly Action[] {
  const ids = serversOf(world).map(({ id }) => id);
  const turn = Math.floor(world.now / 11);
  return serversOf(world).flatMap((server): readonly Action[] => {
    const { id: node, up, state } = server;
    if (!up || turn % 3 !== 0) return [];
    if (state.role !== 'leader') return [{ kind: 'command', node, command: TAKE_SNAPSHOT }];
    const changes = changesOf(server, ids);
    const joint = `change members to ${ids.filter((_, i) => ((turn >> 2) + i) % 3 !== 0).join(' ')}`;
    return [
      TAKE_SNAPSHOT,
      changes[turn % changes.length] ?? joint,
      joint,
      `hand over to ${ids[turn % ids.length]}`,
    ].map((command) => ({ kind: 'command', node, command }));
  });
}

/** The commands in a node's menu. */
export function commands(world: World, id: NodeId): readonly string[] {
  const node = nodeOf(world, id);
  if (node.kind === 'client') return ['X=1', 'X?'];
  const server = serverAt(world, id);
  const folds = server.state.lastApplied > server.state.log.base ? [TAKE_SNAPSHOT] : [];
  if (server.state.role !== 'leader') return folds;
  const ids = serversOf(world).map((each) => each.id);
  const others = allMembers(server.state.members).filter((each) => each !== id);
  return [
    'X=1',
    ...folds,
    ...others.slice(0, 2).map((each) => `hand over to ${each}`),
    ...changesOf(server, ids),
    ...(ids.length - others.length > 2 ? [`change members to ${ids.join(' ')}`] : []),
  ];
}
