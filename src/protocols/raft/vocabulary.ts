/** Lesson claims and verbs, and the workload, for Raft. */
import type { Action } from '../../engine/action.ts';
import type { Electability } from '../../engine/view-model.ts';
import type { ClaimContext, ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { type RaftHistory, type Server, serversOf } from './history.ts';
import { attackClaims } from './attack-claims.ts';
import { lockCommands } from './lock-commands.ts';
import type { StorageState } from './storage.ts';
import { properties } from './properties.ts';
import {
  claim,
  fireTimerReaching,
  isBetween,
  messagesWere,
  deliverAllMatching,
  type ClaimResult,
  unless,
  verb,
} from '../kit/phrases.ts';
import { clientClaims, withConflictingReads, withReads, clients } from '../kit/replicas.ts';
import {
  entryValue,
  hasNoted,
  leaderClaim,
  leaderIn,
  logEntries,
  logFact,
  nodeFact,
  notesOf,
} from '../kit/fact-claims.ts';
import { allNodes, ofKind } from '../kit/node-groups.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { leaderClaims, leaderRequests, leaderVerbs, requireLeader } from '../kit/leader-phrases.ts';
import { allMembers, membersInWords } from './configuration.ts';
import { readsByLog } from './shared-steps.ts';
import { TAKE_SNAPSHOT } from './snapshots.ts';
import { candidacyOf, wouldVote } from './electable.ts';
import { type RaftBody, termAt } from './state.ts';
import { switches } from './switches.ts';
import { listInWords } from '../../engine/words.ts';

export const servers = ofKind<Server>('server');

const countIs = (actual: number, claimed: number): ClaimResult =>
  unless(actual === claimed, `it is ${actual}`);

/** The servers that would vote for the candidate in a new term. */
const votesFor = ({ votes }: Electability): readonly NodeId[] =>
  votes.flatMap(({ node, answer }) => (answer === 'yes' ? [node] : []));

function electable({ world }: ClaimContext, id: NodeId): ClaimResult {
  const candidacy = candidacyOf(world, servers.at(world, id));
  if (candidacy.ineligible === 'down') return `${id} is down`;
  const asked = candidacy.votes.filter(({ answer }) => answer !== 'outside');
  return unless(candidacy.wins, `${id} would get ${votesFor(candidacy).length} of ${asked.length} votes`);
}

/** The aliases of claims and actions are the phrases of Multi-Paxos and VR, so that `both:` can address Raft and one of them. */
export const claims: readonly ClaimSpec[] = [
  ...leaderClaims,
  leaderClaim('term'),
  claim<{ number: number }>('term {number} has no leader', 'term 1 has no leader', (context, { number }) => {
    const leader = leaderIn(context, number);
    return unless(leader === undefined, `${leader} leads it`);
  }),
  valueClaim(servers, 'term of {nodes} is {number}', 'term of every node is 2', nodeFact('epoch')),
  valueClaim(servers, 'log of {nodes} is {numbers}', 'log of S1 is 1 1 2', logEntries('epoch')),
  valueClaim(servers, 'commitIndex of {nodes} is {number}', 'commitIndex of S1 is 3', logFact('committed'), [
    'commit of {nodes} is {number}',
  ]),
  claim<{ node: NodeId }>('electable {node}', 'electable S2', (context, { node }) =>
    electable(context, node),
  ),
  claim<{ node: NodeId }>('not electable {node}', 'not electable S3', (context, { node }) => {
    return unless(
      electable(context, node) !== true,
      `${node} would get ${listInWords(votesFor(candidacyOf(context.world, servers.at(context.world, node))))}`,
    );
  }),
  valueClaim(
    allNodes,
    'rejections of {node} are {number}',
    'rejections of S3 are 2',
    ({ id }, context) => notesOf(context, id, 'refused').filter(({ rule }) => rule === 'AE.2').length,
  ),
  claim<{ node: NodeId; node2: NodeId; word: string }>(
    '{node} rejected {node} because {word}',
    'S2 rejected S1 because log',
    (context, args) => {
      const reasons = notesOf(context, args.node, 'refused').filter((note) => note.about === args.node2);
      if (reasons.length === 0) return `${args.node} did not reject ${args.node2}`;
      return unless(
        reasons.some((note) => note.because === args.word),
        `the reason was ${listInWords([...new Set(reasons.map((note) => note.because!))])}`,
      );
    },
  ),
  valueClaim(servers, '{node} voted for {node}', 'S2 voted for S1', nodeFact('vote')),
  valueClaim(
    servers,
    'votes of {node} are {number}',
    'votes of S1 are 3',
    ({ state }) => state.votesGranted.length,
  ),
  valueClaim(
    servers,
    'nextIndex of {node} at {node} is {number}',
    'nextIndex of S3 at S1 is 6',
    ({ id }, { world }, { node2 }) => servers.at(world, node2).state.nextIndex[id],
  ),
  valueClaim(
    servers,
    'matchIndex of {node} at {node} is {number}',
    'matchIndex of S3 at S1 is 5',
    ({ id }, { world }, { node2 }) => servers.at(world, node2).state.matchIndex[id],
  ),
  valueClaim(
    servers,
    'members of {nodes} are {text}',
    'members of S1 are S1 S2 S3 + S3 S4 S5',
    ({ state }) => membersInWords(state.members) || 'none',
    ['members of {nodes} is {text}'],
  ),
  valueClaim(
    servers,
    'snapshot of {nodes} is {number}',
    'snapshot of S1 is 5',
    ({ state }) => state.snapshot?.index ?? 0,
  ),
  valueClaim(
    servers,
    'lastApplied of {nodes} is {number}',
    'lastApplied of S1 is 3',
    ({ state }) => state.lastApplied,
  ),
  valueClaim(
    ofKind<Node<StorageState>>('storage'),
    'highest token of {node} is {number}',
    'highest token of DB is 3',
    ({ state }) => state.highestToken,
  ),
  ...clientClaims,
  ...attackClaims,
  claim<{ node: NodeId; text: string }>(
    '{node} refused to change because {text}',
    'S1 refused to change because own term',
    (context, { node, text }) => {
      const reasons = notesOf(context, node, 'refused').filter((note) => note.rule === 'CF.1n');
      return unless(
        reasons.some(({ because }) => because === text.trim()),
        reasons.length === 0
          ? `${node} refused no change`
          : `the reason was ${listInWords(reasons.map(({ because }) => because!))}`,
      );
    },
  ),
  claim('{node} ignored {node}', 'S2 ignored S4', hasNoted('ignored')),
  claim<{ node: NodeId; node2: NodeId }>(
    '{node} would vote for {node}',
    'S2 would vote for S1',
    ({ world }, { node, node2 }) =>
      unless(
        wouldVote(servers.at(world, node2), servers.at(world, node)),
        `the log of ${node} is more up to date`,
      ),
  ),
  valueClaim(
    clients,
    'replies to {node} are {number}',
    'replies to C1 are 1',
    ({ state }) => state.answers.length,
  ),
  messagesWere('AppendEntries'),
  valueClaim(servers, 'entry {number} of {nodes} is {text}', 'entry 2 of S1 is X=3', entryValue),
  valueClaim(
    servers,
    'entry {number} of {node} has term {number}',
    'entry 2 of S1 has term 1',
    ({ state }, _, { number }) => state.log.at(number)?.term ?? 0,
  ),
  valueClaim(servers, 'last index of {node} is {number}', 'last index of S1 is 3', logFact('last')),
  claim<{ number: number }>(
    'committed entries are {number}',
    'committed entries are 3',
    ({ history }, { number }) => countIs((history as RaftHistory).committed.length, number),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} would get {number} votes',
    'S1 would get 3 votes',
    ({ world }, { node, number }) =>
      countIs(votesFor(candidacyOf(world, servers.at(world, node))).length, number),
  ),
  claim<{ node: NodeId; node2: NodeId }>(
    '{node} has a session for {node}',
    'S1 has a session for C1',
    ({ world }, { node, node2 }) => Object.hasOwn(servers.at(world, node).state.sessions, node2),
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

/** Runs an election, including any pre-vote. Requests to servers other than `voters` are dropped. */
function campaign(driver: ScriptDriver, id: NodeId, voters: readonly NodeId[]): void {
  const isOfCampaign = ({ from, to, body }: World['inFlight'][number]): boolean => {
    const { type, term } = body as { readonly type: string; readonly term: number };
    if (CAMPAIGN.some((question) => type === question))
      return (
        from === id &&
        term === servers.at(driver.world, id).state.currentTerm + (type === 'PreVote' ? 1 : 0) &&
        voters.includes(to)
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
  ...leaderVerbs(campaign),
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
          termAt(servers.at(driver.world, node2).state.log, body.prevLogIndex) !== body.prevLogTerm,
      ),
  ),
  verb<{ node: NodeId }>(
    'snapshot {node}',
    'The server compacts its applied entries.',
    (driver, { node }) => {
      servers.running(driver.world, node);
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
        `change members to ${servers
          .named(driver.world, nodes)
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
      clients.at(driver.world, node);
      driver.perform({ kind: 'command', node, command: `${word}?`, to: node2 });
    },
  ),
  verb<{ nodes: unknown }>(
    'end stickiness of {nodes}',
    'Their minimum election timeout passes, so they may vote again.',
    (driver, { nodes }) => {
      for (const { id, timers } of servers.named(driver.world, nodes))
        if (timers.lull) driver.perform({ kind: 'fire', node: id, timer: 'lull' });
    },
  ),
];

/** The workload of writes and reads. Only a client's read can bypass the log. */
export function requests(world: World): readonly Action[] {
  const mayBeStale = !readsByLog(world.setup) && world.setup.cluster.byKind.has('client');
  return (mayBeStale ? withConflictingReads : withReads)(world, leaderRequests(world));
}

/** The commands that add or remove one server. */
const changesOf = ({ state }: Server, ids: readonly NodeId[]): readonly string[] => {
  const now = state.members.next ?? state.members.voters;
  return [
    ...ids.filter((id) => !now.includes(id)).map((id) => `add ${id}`),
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
export function commands(world: World, id: NodeId, history?: unknown): readonly string[] {
  const node = nodeOf(world, id);
  if (node.kind === 'storage') return [];
  if (node.kind === 'client')
    return world.setup.cluster.byKind.has('storage')
      ? lockCommands(clients.at(world, id), history as RaftHistory | undefined)
      : ['X=1', 'X?'];
  const server = servers.at(world, id);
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
