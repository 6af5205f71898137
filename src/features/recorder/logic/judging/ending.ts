/** How a test that did not pass came to its end: its panic or likely cause, and the state that it left. */
import { listInWords, plural } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { durationInWords } from '../describe.ts';

import { type RecordedEvent, type RecordedRun, type RecordedState, serverName } from '../run.ts';
import type { RecordingFinding } from './findings.ts';

/** In ms: how long the lab's tests wait for agreement, and how long they take to shut their servers down. */
const [WINDOW, SHUTDOWN] = [10_000, 1000];
const MOST_LISTED = 3;

export interface TestPanic {
  readonly says: string;
  readonly server: NodeId | undefined;
  readonly message: string | undefined;
  /** The innermost place in the program, and its callers. */
  readonly source: string | undefined;
  readonly callers: readonly string[];
}

export interface TestEnding {
  readonly cause: RecordingFinding | undefined;
  /** The facts describe this many of the test's last seconds, and blame nobody. */
  readonly seconds: number;
  readonly facts: readonly string[];
}

export function panicOf({ panic }: RecordedRun): TestPanic | undefined {
  if (!panic) return undefined;
  const { node, message, stack: [source, ...callers] = [] } = panic;
  const server = node === undefined ? undefined : serverName(node);
  const place =
    source === undefined
      ? ''
      : ` at ${source}${callers.length > 0 ? ` (called from ${callers.join(', from ')})` : ''}`;
  const says = `${server ?? 'The program'} panics${place}${message === undefined ? '. The test’s own output says why.' : `: ${message}`}`;
  return { says, server, message, source, callers };
}

function leadership({ events, duration, unreliable }: RecordedRun): string {
  const requests = events.flatMap((event) =>
    event.kind === 'send' && event.time >= duration - WINDOW ? [event.call] : [],
  );
  const distinct = (
    rpc: string,
    word: (from: NodeId, term: number | undefined) => string,
  ): readonly string[] => [
    ...new Set(
      requests.filter((call) => call.rpc === rpc).map(({ from, term }) => word(serverName(from), term)),
    ),
  ];
  const unknown = (['AppendEntries', 'RequestVote'] as const).find(
    (rpc) => unreliable.has(rpc) && requests.some((call) => !call.rpc && call.name !== 'PreVote'),
  );
  if (unknown) return `No request was recognized as ${unknown}.`;
  const leaders = distinct(
    'AppendEntries',
    (from, term) => `${from} led${term === undefined ? '' : ` term ${term}`}`,
  );
  const elections = distinct('RequestVote', (from, term) => `${from} ${term}`).length;
  if (leaders.length === 0)
    return elections === 0
      ? 'No server sent AppendEntries, and none started an election.'
      : `No leader came of ${plural(elections, 'election')}.`;
  const count = leaders.length > MOST_LISTED ? `There were ${leaders.length} leaders. Most recently, ` : '';
  return `${count}${listInWords(leaders.slice(-MOST_LISTED))}.`;
}

function finalState(events: readonly RecordedEvent[], { servers, logs }: RecordedRun, node: number): string {
  let state: RecordedState | undefined;
  let applied: number | undefined;
  let isUp = false;
  const unreachable = new Set<number>();
  for (const event of events) {
    if (event.node !== node) continue;
    if (event.kind === 'start' || event.kind === 'crash')
      [isUp, applied] = [event.kind === 'start', undefined];
    else if (event.kind === 'state') ({ state } = event);
    else if (event.kind === 'apply') applied = event.index;
    else if (event.kind === 'link') unreachable[event.up ? 'delete' : 'add'](event.to);
  }
  if (!isUp) return `${serverName(node)} was down at the end.`;
  const { role = 'server', currentTerm, log, commitIndex } = state ?? {};
  const values = [
    log !== undefined && plural(logs.lengthOf(log), 'entry'),
    commitIndex !== undefined && `commitIndex ${commitIndex}`,
    applied === undefined ? 'nothing applied' : `index ${applied} applied`,
  ].filter((part) => part !== false);
  const cut =
    unreachable.size === servers - 1
      ? 'any other server'
      : listInWords([...unreachable].map(serverName).sort());
  return `${serverName(node)} ended as a ${role}${currentTerm === undefined ? '' : ` in term ${currentTerm}`}, with ${listInWords(values)}.${unreachable.size > 0 ? ` It could not reach ${cut}.` : ''}`;
}

export function endingOf(run: RecordedRun, cause: RecordingFinding | undefined): TestEnding {
  const { duration, isTimedOut } = run;
  // A test shuts its servers down before it ends, which is no part of the failure.
  const lastDelivery = run.events.findLastIndex(({ kind }) => kind === 'deliver');
  const events = run.events.filter(
    ({ kind, time }, at) =>
      !((kind === 'crash' || kind === 'link') && at > lastDelivery && duration - time < SHUTDOWN),
  );
  const silence = duration - (events.findLast(({ kind }) => kind === 'reply' || kind === 'state')?.time ?? 0);
  return {
    cause,
    seconds: Math.max(2, Math.ceil(Math.min(WINDOW, duration) / 1000)),
    facts: [
      silence > 2 * SHUTDOWN &&
        `No server answered a request or changed its state for ${durationInWords(silence)}.`,
      leadership(run),
      ...Array.from({ length: run.servers }, (_, node) => finalState(events, run, node)),
      isTimedOut === true && 'The test then reached its time limit.',
    ].filter((fact) => fact !== false),
  };
}
