/** Lesson claims and verbs, the workload and the fault model for consensus. */
import type { Action } from '../../engine/action.ts';
import { faults as allFaults } from '../../engine/enabled.ts';
import type { ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import { findInFlight, type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import {
  claim,
  crashAfterReaching,
  each,
  messagesSent,
  deliverAllMatching,
  type ClaimResult,
  unless,
  verb,
} from '../kit/phrases.ts';
import { nodeFact } from '../kit/fact-claims.ts';
import { allNodes, type NodeGroup } from '../kit/node-groups.ts';
import { type Receipt, receivedClaims } from '../kit/received-claims.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { refusalOf } from './manual.ts';
import { type ConsensusHistory, sentIn } from './history.ts';
import { isFlood, type ProcessState, type Value } from './state.ts';
import { refusalInWords } from './text/manual.ts';
import { valuesInWords, union } from './values.ts';

type Process = Node<ProcessState>;

const processes = allNodes as NodeGroup<Process>;
const { named, at: processAt } = processes;

const decidedInWords = ({ id, state }: Process): string =>
  state.decisions.length === 0
    ? `${id} has decided nothing`
    : `${id} has decided ${valuesInWords(state.decisions)}`;

const proposedInWords = ({ id, state }: Process): string => `${id} proposes ${state.input ?? 'nothing'}`;

/** A process's own and received values. */
const knownTo = ({ state }: Process): readonly Value[] =>
  union(
    state.known,
    state.heard.flatMap(({ values }) => values),
  );

const receivedFrom = (world: World, { node, node2: from }: Receipt): readonly Value[] =>
  processAt(world, node).state.heard.find((one) => one.from === from)?.values ?? [];

/** Processes that have not crashed so far. */
const correctIn = (world: World, history: unknown): readonly Process[] =>
  named(world, 'all').filter(({ id }) => !(history as ConsensusHistory).crashed.includes(id));

const whoProposed = (all: readonly Process[], value: Value): readonly NodeId[] =>
  all.filter(({ state }) => state.input === value).map(({ id }) => id);

interface OnNodes extends Readonly<Record<string, unknown>> {
  readonly nodes: unknown;
}
interface OnNodesAndValue extends OnNodes {
  readonly word: string;
}

export const claims: readonly ClaimSpec[] = [
  claim<OnNodesAndValue>('{nodes} decided {word}', 'P1 P2 decided 10', ({ world }, { nodes, word }) =>
    each(
      named(world, nodes),
      ({ state }) => state.decisions.length > 0 && state.decisions.every((value) => value === word),
      decidedInWords,
    ),
  ),
  valueClaim(processes, '{nodes} decided nothing', 'P3 decided nothing', nodeFact('decision')),
  claim<OnNodes>('{nodes} decided', 'every live node decided', ({ world }, { nodes }) =>
    each(named(world, nodes), ({ state }) => state.decisions.length > 0, decidedInWords),
  ),
  valueClaim(processes, '{nodes} proposed {word}', 'P1 proposed 10', ({ state }) => state.input),
  valueClaim(processes, '{nodes} proposed nothing', 'P3 proposed nothing', ({ state }) => state.input),
  ...receivedClaims('from {node}', 'P2 received 10 from P1', receivedFrom),
  claim<{ nodes: unknown; text: string }>(
    '{nodes} knows|know {text}',
    'P3 knows 0 5',
    ({ world }, { nodes, text }) => {
      const wanted = valuesInWords(union([], text === 'nothing' ? [] : text.split(/[\s,]+/)));
      return each(
        named(world, nodes),
        (process) => valuesInWords(knownTo(process)) === wanted,
        (process) => `${process.id} knows ${valuesInWords(knownTo(process))}`,
      );
    },
  ),
  claim<{ word: string }>(
    '{word} was proposed by some process',
    '10 was proposed by some process',
    ({ world }, { word }) =>
      unless(whoProposed(named(world, 'all'), word).length > 0, `no process proposed ${word}`),
  ),
  claim<{ word: string }>(
    '{word} was proposed by a correct process',
    '10 was proposed by a correct process',
    ({ world, history }, { word }): ClaimResult => {
      if (whoProposed(correctIn(world, history), word).length > 0) return true;
      const who = whoProposed(named(world, 'all'), word);
      return who.length === 0
        ? `no process proposed ${word}`
        : `${listInWords(who)} proposed it, and crashed`;
    },
  ),
  claim<{ word: string }>(
    'every correct process proposed {word}',
    'every correct process proposed 5',
    ({ world, history }, { word }) =>
      each(correctIn(world, history), ({ state }) => state.input === word, proposedInWords),
  ),
  claim('every correct process decided', 'every correct process decided', ({ world, history }) =>
    each(correctIn(world, history), ({ state }) => state.decisions.length > 0, decidedInWords),
  ),
  valueClaim(processes, 'round of {node} is {number}', 'round of P1 is 2', ({ state }) => state.round),
  claim(
    'a message from a running process was dropped',
    'a message from a running process was dropped',
    ({ before, events }) =>
      events.some(({ action }, i) => {
        const world = events[i - 1]?.world ?? before;
        const dropped = action?.kind === 'drop' ? findInFlight(world, action.message) : undefined;
        return dropped !== undefined && nodeOf(world, dropped.from).up;
      }),
  ),
  messagesSent,
  claim<{ number: number }>(
    'messages in all are {number}',
    'messages in all are 9',
    ({ world, history }, { number }) => {
      const count = sentIn(world) - (history as ConsensusHistory).earlier;
      return unless(count === number, `there were ${count}`);
    },
  ),
];

/** Issues a command; throws if the process would refuse it. */
function ask(driver: ScriptDriver, id: NodeId, command: string, to?: NodeId): void {
  const { state } = processes.running(driver.world, id);
  const refusal = refusalOf({ self: state, command });
  if (refusal !== undefined) throw new Error(`${id} rejects the command: ${refusalInWords(refusal, state)}`);
  driver.perform({ kind: 'command', node: id, command, ...(to !== undefined && { to }) });
}

/** Resets all processes to these inputs, assigned round-robin. */
function resetInputs(driver: ScriptDriver, board: readonly string[]): void {
  driver.dropAll(() => true);
  driver.world.nodes.forEach(({ id, up }, i) => {
    if (!up) driver.perform({ kind: 'restart', node: id });
    const input = board[i % board.length]!;
    driver.perform({
      kind: 'given',
      node: id,
      text: `proposes ${input.startsWith('?') ? 'nothing' : input}`,
    });
  });
}

/** Delivers the messages in flight, then fires every running round timer. */
function nextRound(driver: ScriptDriver): void {
  if (!driver.world.nodes.some(({ timers }) => timers.round))
    throw new Error('no round is in progress: use "rounds begin" first');
  deliverAllMatching(driver, () => true);
  for (const { id, timers } of driver.world.nodes)
    if (timers.round) driver.perform({ kind: 'fire', node: id, timer: 'round' });
}

export const verbs: readonly VerbSpec[] = [
  verb<OnNodesAndValue>(
    '{nodes} proposes|propose {word}',
    'They propose this value; each can do so once.',
    (driver, { nodes, word }) =>
      named(driver.world, nodes).forEach(({ id }) => ask(driver, id, `propose ${word}`)),
  ),
  verb<OnNodesAndValue>(
    '{nodes} decides|decide {word}',
    'They decide this value, right or wrong.',
    (driver, { nodes, word }) =>
      named(driver.world, nodes).forEach(({ id }) => ask(driver, id, `decide ${word}`)),
  ),
  verb<OnNodes>('{nodes} halts|halt', 'They halt, whether or not they have decided.', (driver, { nodes }) =>
    named(driver.world, nodes).forEach(({ id }) => ask(driver, id, 'halt')),
  ),
  verb<OnNodes>(
    '{nodes} broadcasts|broadcast',
    'They send their proposals to all others; the messages stay in flight.',
    (driver, { nodes }) => named(driver.world, nodes).forEach(({ id }) => ask(driver, id, 'send')),
  ),
  verb<{ node: NodeId; nodes: unknown }>(
    '{node} sends to {nodes}',
    'It sends its proposal only to these processes.',
    (driver, { node, nodes }) =>
      named(driver.world, nodes)
        .filter(({ id }) => id !== node)
        .forEach(({ id }) => ask(driver, node, 'send', id)),
  ),
  crashAfterReaching,
  verb('rounds begin', 'All running processes start FloodSet.', (driver) =>
    named(driver.world, 'live').forEach(({ id }) => ask(driver, id, 'begin')),
  ),
  verb<{ text: string }>(
    'inputs become {text}',
    'Restarts every process with these inputs; ? means none. Earlier violations stay recorded.',
    (driver, { text }) => resetInputs(driver, text.split(/[\s,]+/)),
  ),
  verb('next round', 'Delivers the messages in flight and ends the round.', nextRound),
];

const SAMPLE_VALUES = ['7', '3', '12', '8'];

/** The number of extra values that menus offer. */
const OFFERED = 3;

/** The commands in a process's menu. */
export function commands(world: World, id: NodeId): readonly string[] {
  const { input, known, hasHalted } = processAt(world, id).state;
  if (hasHalted || isFlood(world.setup.options)) return hasHalted ? [] : input === null ? ['propose 7'] : [];
  const decisions = known.slice(0, OFFERED).map((value) => `decide ${value}`);
  return [input === null ? 'propose 7' : 'send', ...decisions, 'halt'];
}

/** The workload: proposals (even repeated or late) and sends, none of which can violate a property. */
export function requests(world: World): readonly Action[] {
  const live = named(world, 'live');
  const byRounds = isFlood(world.setup.options);
  const proposers = live.filter(({ state }) => byRounds || state.input === null);
  const tellers = byRounds ? [] : live.filter(({ state }) => state.input !== null);
  return [
    ...[...proposers]
      .sort((a, b) => Number(a.state.input !== null) - Number(b.state.input !== null))
      .map(({ id }, i): Action => ({
        kind: 'command',
        node: id,
        command: `propose ${SAMPLE_VALUES[i % SAMPLE_VALUES.length]}`,
      })),
    ...tellers.map(({ id }): Action => ({ kind: 'command', node: id, command: 'send' })),
  ];
}

/**
 * The crash-stop model: at most f crashes, possibly in mid-broadcast. Only a crashed sender's messages are
 * lost.
 */
export function crashFaults(world: World, f: number): readonly Action[] {
  const all = named(world, 'all');
  const crashCount = all.filter(({ up, state }) => !up || state.hasMissedRounds).length;
  return [
    ...all.flatMap(({ id, up }): readonly Action[] => {
      if (!up) return [{ kind: 'restart', node: id }];
      return crashCount < f ? [{ kind: 'crash', node: id }] : [];
    }),
    ...world.inFlight
      .filter(({ from }) => !processAt(world, from).up)
      .map(({ id }): Action => ({ kind: 'drop', message: id })),
  ];
}

/** FloodSet assumes at most f crashes. Manual mode allows every fault. */
export const faults = (world: World): readonly Action[] =>
  isFlood(world.setup.options) ? crashFaults(world, Number(world.setup.options.f)) : allFaults(world);
