/** The view model of Multi-Paxos. */
import type {
  NodeDisplay,
  Field,
  LogDisplay,
  QuorumProgress,
  ViewModel,
  Quorum,
  Tone,
} from '../../engine/view-model.ts';
import { listInWords, plural } from '../../engine/words.ts';
import type { Message, Node, NodeId, World } from '../../engine/world.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import { comparison } from './comparison.ts';
import { type Change, changedServer, type Server, serversOf, slotsNoted } from './history.ts';
import { gapsOf, mergePromises } from './phase1.ts';
import type { ClientState } from '../kit/client.ts';
import { decidedBy } from '../kit/decided.ts';
import { clientDisplay } from '../kit/client-view-model.ts';
import { clientFields } from '../kit/client-fields.ts';
import {
  type ReceivedPromise,
  knows,
  leaderOf,
  type LeaderState,
  majority,
  type ServerState,
} from './state.ts';
import { tallyOf } from './tallies.ts';
import { slotsInWords } from './words.ts';
import type { OwnViewModel } from '../kit/definition.ts';
import { countInWords, declaredLog, declaredTally } from '../kit/declared-display.ts';
import { field } from '../kit/field.ts';
import { chosenLog, serverFacts, quorumIn } from './facts.ts';
import { messageDisplay } from './message-display.ts';

const facts = declaredFacts({ server: serverFacts });

const isServer = (node: Node): node is Server => node.kind === 'server';

function serverDisplay(server: Server, world: World): Partial<NodeDisplay> {
  const { state, up } = server;
  const { role, np } = state;
  const promise = np > 0 ? { badge: `promised ${np}` } : {};
  if (!up) return { role: 'crashed', isRoutine: true, ...promise };
  const ring = world.held ? {} : { timer: 'election' };
  if (role === 'follower') return { ...ring, ...promise, isRoutine: true };
  const collected = facts.quorums(server, world);
  const tally = declaredTally(collected);
  if (role === 'leader') return leaderDisplay(state, tally, world.setup.options.gaps === 'wait');
  return { ...ring, ...tally, badge: `${countInWords(collected)} promises` };
}

function leaderDisplay(
  { leading }: ServerState,
  tally: Pick<NodeDisplay, 'tally'>,
  mayWait: boolean,
): Partial<NodeDisplay> {
  const { asking, queue, next, horizon, forced } = leading!;
  const waits = mayWait && queue.length === 0 && next <= horizon && !forced[next];
  const display = {
    ...(waits && { thought: `I need a command to fill the gap in slot ${next}.` }),
  };
  if (asking > 0) return { ...display, ...tally, badge: `prepares slot ${asking}` };
  return queue.length === 0 ? display : { ...display, badge: `${plural(queue.length, 'command')} waiting` };
}

function logDisplay(server: Server): LogDisplay {
  const { state } = server;
  const row = declaredLog(facts.log(server)!, (slot, { isKnown = false }) => {
    const { ballot, entry } = state.log.at(slot)!;
    const kind = entry.noop ? 'noop' : ballot > entry.since && 'forced';
    return { known: isKnown, ...(kind && { kind }) };
  });
  return { ...row, applied: state.executed, bySlot: true };
}

function serverFields({ state }: Server, world: World): readonly Field[] {
  const { log, np, leading } = state;
  const owner = np > 0 ? ` (of ${leaderOf(np, world.setup.cluster.byKind.get('server')!)})` : '';
  const fields = [
    field('np', `${np}${owner}`, true, 'The highest ballot promised. It applies to all slots.'),
    field(
      'accepted',
      plural([...log.entries()].length, 'slot'),
      true,
      'The last accepted ballot and value in each slot.',
    ),
    field('chosen', state.chosen, true, 'Every slot up to this one is known to be chosen.'),
    field(
      'beyond',
      state.chosenAfterGap.join(' '),
      true,
      'Slots known to be chosen although an earlier one is not.',
    ),
    field('role', state.role, false, 'Follower, candidate or leader. A server restarts as a follower.'),
    field('leader', state.leader, false, 'The last known leader, used to redirect clients.'),
    field('executed', state.executed, false, 'The last slot executed by its state machine.'),
    field('seen', state.heard, false, 'The highest ballot seen. Its next ballot will be higher.'),
    field(
      'backoff',
      `×${state.patience}`,
      false,
      'The election timeout multiplier. It doubles after a failed election.',
    ),
  ];
  if (state.role !== 'follower')
    fields.push(
      field('ballot', state.ballot, false, 'Its ballot as candidate or leader.'),
      field(
        'promises',
        listInWords(state.promises.map(({ from }) => from)),
        false,
        'The servers that have promised its ballot, including itself.',
      ),
    );
  return leading ? [...fields, ...leaderFields(state, leading)] : fields;
}

function leaderFields(state: ServerState, leading: LeaderState): readonly Field[] {
  const open = state.tallies.map(({ slot, by }) => `${slot}: ${by.join(' ')}`);
  return [
    field('next', leading.next, false, 'The next slot in which it will propose.'),
    field(
      'forced',
      Object.keys(leading.forced).join(' '),
      false,
      'Slots whose value is determined by the promises.',
    ),
    field('accepts', open.join('  '), false, 'The acceptances counted for each open slot.'),
    field(
      'queue',
      leading.queue.map(({ command }) => command).join(' '),
      false,
      'Commands waiting for a slot.',
    ),
  ];
}

/** The quorum that completed phase 1 or chose a value in this step. */
function quorums(event: Parameters<ViewModel['quorums']>[0]): readonly Quorum[] {
  const change = changedServer(event);
  if (!change) return [];
  const servers = serversOf(event.after);
  const { was, is } = change;
  if (is.state.role === 'leader' && was.state.role !== 'leader') {
    const members = is.state.promises.map(({ from }) => from);
    const says = `${members.length} of ${servers.length} promised ballot ${is.state.ballot}: ${is.id} leads`;
    return [{ members, says, decides: true }];
  }
  const known = slotsNoted(event.fired, ['chosen']).at(-1);
  if (known !== undefined) {
    const members = countedFor(change, known, event.message);
    return [
      {
        members,
        says: `${members.length} of ${servers.length} accepted: slot ${known} is chosen`,
        decides: true,
      },
    ];
  }
  const voted = slotsNoted(event.fired, ['accepted']).at(-1);
  return voted === undefined ? [] : justChosen(change, voted, servers);
}

/** Whose acceptances a server had counted when it found a slot to be chosen. */
function countedFor({ was, is }: Change, slot: number, message: Message | undefined): readonly NodeId[] {
  const cell = is.state.log.at(slot)!;
  const tally = tallyOf(was.state.tallies, slot);
  const by = new Set(tally?.ballot === cell.ballot ? tally.by : []);
  if (message) by.add(message.from);
  if (message?.body.type !== 'Accepted') by.add(is.id);
  return [...by];
}

/** The quorum that this acceptance completed. A server may know the slot already, from an earlier ballot. */
function justChosen({ was, is }: Change, slot: number, servers: readonly Server[]): readonly Quorum[] {
  const { ballot } = is.state.log.at(slot)!;
  if (was.state.log.at(slot)?.ballot === ballot || knows(is.state, slot)) return [];
  const members = servers.filter(({ state }) => state.log.at(slot)?.ballot === ballot).map(({ id }) => id);
  if (members.length !== majority(servers.length)) return [];
  const says = `${members.length} of ${servers.length} accepted slot ${slot}, so it is chosen`;
  return [{ members, says, decides: true }];
}

const MAX_REPORTS = 4;

/** Formats a promise's reports: `2: b @ 3 · 4: d @ 3`. */
function reportText({ reports }: ReceivedPromise): string {
  if (reports.length === 0) return 'nothing accepted';
  const shown = reports
    .slice(0, MAX_REPORTS)
    .map(({ slot, entry, ballot, known }) => `${slot}: ${entry.command} ${known ? 'chosen' : `@ ${ballot}`}`);
  const more = reports.length - shown.length;
  return `${shown.join(' · ')}${more > 0 ? ` · ${more} more` : ''}`;
}

/** Whether one of the promise's reports forces a value. */
const isDecisive = (heard: ReceivedPromise, forced: LeaderState['forced']): boolean =>
  heard.reports.some(({ slot, ballot }) => forced[slot]?.ballot === ballot);

const FULL_VALUE_RULE = { usesReports: true, largest: true, tail: true } as const;

/** Describes the forced values and gaps implied by the promises so far. */
function verdictOf(state: ServerState, needed: number): { readonly verdict: string; readonly tone: Tone } {
  const outcome = mergePromises(state, state.promises, FULL_VALUE_RULE);
  const { forced, horizon } = state.leading ?? outcome;
  const missing = needed - state.promises.length;
  const bound = Object.entries(forced)
    .filter(([slot]) => !knows(state, Number(slot)))
    .map(([slot, { entry, ballot }]) => `${entry.command} in slot ${slot} (ballot ${ballot})`);
  const gaps = gapsOf({ ...state, ...outcome.patch }, { forced, horizon });
  const parts = [
    missing > 0 ? `${plural(missing, 'promise')} short of a quorum.` : '',
    bound.length > 0
      ? `Must propose ${listInWords(bound.slice(0, 4))}${bound.length > 4 ? ', and more' : ''}.`
      : '',
    gaps.length > 0 ? `No value was reported for ${slotsInWords(gaps)}.` : '',
    bound.length === 0 && gaps.length === 0
      ? 'No unfinished slot was reported, so it may propose any command.'
      : '',
  ];
  return {
    verdict: parts.filter(Boolean).join(' '),
    tone: missing > 0 ? 'plain' : bound.length + gaps.length > 0 ? 'gold' : 'ok',
  };
}

/** Whether phase 1 is running, or the slots that it recovered are not all chosen yet. */
function isInPhase1({ role, leading, chosen }: ServerState): boolean {
  if (role !== 'leader' || !leading) return role === 'candidate';
  return leading.asking > 0 || chosen < leading.horizon || leading.next === leading.from;
}

function progressOf({ id, state }: Server, world: World): QuorumProgress {
  const needed = quorumIn(world).needed;
  const { forced } = state.leading ?? mergePromises(state, state.promises, FULL_VALUE_RULE);
  const from = (state.leading?.asking ?? 0) || (state.leading?.from ?? state.chosen + 1);
  return {
    node: id,
    title: `${id} ${state.role === 'leader' ? 'leads' : 'wants to lead'} ballot ${state.ballot}, from slot ${from}`,
    tallies: [
      {
        label: 'promises',
        needed,
        responses: state.promises.map((heard) => ({
          from: heard.from,
          text: reportText(heard),
          ...(isDecisive(heard, forced) && { decisive: true }),
        })),
      },
    ],
    ...verdictOf(state, needed),
  };
}

export const viewModel = {
  isAboutLogs: true,
  names: { ClientRequest: 'Request', ClientReply: 'Reply' },
  nodeDisplay: (node, world) =>
    isServer(node) ? serverDisplay(node, world) : clientDisplay(node.state as ClientState),
  messageDisplay,
  log: (node) => (isServer(node) ? logDisplay(node) : undefined),
  decided: (world, history) => decidedBy(world, 'chosen', chosenLog(world, history)),
  votes(node, slot, world) {
    const { tallies, log } = (node as Server).state;
    const tally = tallyOf(tallies, slot);
    return tally && tally.ballot === log.at(slot)?.ballot
      ? { had: tally.by.length, needed: quorumIn(world).needed, name: 'acks' }
      : undefined;
  },
  comparison,
  fields: (node, world) =>
    isServer(node) ? serverFields(node, world) : clientFields(node.state as ClientState),
  machine: (node) => (isServer(node) ? Object.entries(node.state.machine) : []),
  quorums,
  positionName: 'slot',
  quorumProgress: (world) =>
    serversOf(world)
      .filter(({ up, state }) => up && isInPhase1(state))
      .map((server) => progressOf(server, world)),
} satisfies OwnViewModel;
