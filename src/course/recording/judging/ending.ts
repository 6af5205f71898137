/** The facts of a test's last seconds, for one that failed without breaking a rule. They describe, and blame nobody. */
import { listInWords, plural } from '../../../engine/words.ts';
import { secondsInWords } from '../describe.ts';
import {
  type RecordedCall,
  type RecordedEvent,
  type RecordedRun,
  type RecordedState,
  serverName,
} from '../run.ts';

/** The lab's tests wait this long for agreement, in ms. */
const WINDOW = 10_000;
const STUCK_HANDLER = 1000;
const MOST_LISTED = 3;

export interface TestEnding {
  readonly seconds: number;
  readonly facts: readonly string[];
}

function leadership(requests: readonly RecordedCall[], { unreliable }: RecordedRun): readonly string[] {
  const distinct = (rpc: RecordedCall['rpc'], word: (call: RecordedCall) => string): readonly string[] => [
    ...new Set(requests.filter((call) => call.rpc === rpc).map(word)),
  ];
  const leaders = distinct(
    'AppendEntries',
    ({ from, term }) => `${serverName(from)} led${term === undefined ? '' : ` term ${term}`}`,
  );
  const elections = distinct('RequestVote', ({ from, term }) => `${from} ${term}`).length;
  const candidates = distinct('RequestVote', ({ from }) => serverName(from)).toSorted();
  const none = (rpc: 'AppendEntries' | 'RequestVote', says: string): string =>
    unreliable.has(rpc) ? `No request was recognized as ${rpc}.` : says;
  const count = leaders.length > MOST_LISTED ? `There were ${leaders.length} leaders. Most recently, ` : '';
  return [
    leaders.length === 0
      ? none('AppendEntries', 'No server sent AppendEntries as leader.')
      : `${count}${listInWords(leaders.slice(-MOST_LISTED))}.`,
    elections === 0
      ? none('RequestVote', 'No server started an election.')
      : `${listInWords(candidates)} started ${plural(elections, 'election')}.`,
  ];
}

function rejections(events: readonly RecordedEvent[]): readonly string[] {
  const pairs = new Map<string, { all: number; readonly rejected: RecordedCall[] }>();
  for (const event of events) {
    if (event.kind !== 'reply') continue;
    const { call, reply } = event;
    const key = `${call.from} ${call.to} ${call.name}`;
    const pair = pairs.get(key) ?? { all: 0, rejected: [] };
    pairs.set(key, pair);
    pair.all++;
    if (reply!.isYes === false) pair.rejected.push(call);
  }
  const frequent = [...pairs.values()]
    .filter(({ rejected }) => rejected.length >= 3)
    .sort((a, b) => b.rejected.length - a.rejected.length);
  return frequent.slice(0, MOST_LISTED).map(({ all, rejected }) => {
    const [{ from, to, name, logIndex }, last] = [rejected[0]!, rejected.at(-1)!];
    const indexes =
      last.rpc === 'AppendEntries' && logIndex !== undefined
        ? `, first at prevLogIndex ${logIndex} and last at ${last.logIndex}`
        : '';
    return `${serverName(to)} rejected ${rejected.length} of ${all} ${name} requests from ${serverName(from)}${indexes}.`;
  });
}

function finalState({ events, servers, duration, logs }: RecordedRun, node: number): string {
  let state: RecordedState | undefined;
  let applied: number | undefined;
  let isUp = false;
  const unreachable = new Set<number>();
  const handlers = new Map<RecordedCall, number>();
  for (const event of events) {
    if (event.node !== node) continue;
    if (event.kind === 'start') handlers.clear();
    if (event.kind === 'start' || event.kind === 'crash')
      [isUp, applied] = [event.kind === 'start', undefined];
    else if (event.kind === 'state') ({ state } = event);
    else if (event.kind === 'apply') applied = event.index;
    else if (event.kind === 'link') unreachable[event.up ? 'delete' : 'add'](event.to);
    else if (event.kind === 'deliver') handlers.set(event.call, event.time);
    else if (event.kind === 'reply') handlers.delete(event.call);
  }
  if (!isUp) return `${serverName(node)} was down at the end.`;
  const { role = 'server', currentTerm, log, commitIndex } = state ?? {};
  const values = [
    log !== undefined && plural(logs.lengthOf(log), 'entry'),
    commitIndex !== undefined && `commitIndex ${commitIndex}`,
    applied === undefined ? 'nothing applied' : `index ${applied} applied`,
  ].filter((part) => part !== false);
  const [call, since = duration] = [...handlers][0] ?? [];
  return [
    `${serverName(node)} ended as a ${role}${currentTerm === undefined ? '' : ` in term ${currentTerm}`}, with ${listInWords(values)}.`,
    unreachable.size > 0 &&
      `It could not reach ${unreachable.size === servers - 1 ? 'any other server' : listInWords([...unreachable].map(serverName).sort())}.`,
    duration - since > STUCK_HANDLER &&
      `Its ${call!.name} handler from ${secondsInWords(since)} never returned.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** A test shuts its servers down before it ends, which is no part of the failure. */
function withoutShutdown(run: RecordedRun): RecordedRun {
  const lastDelivery = run.events.findLastIndex(({ kind }) => kind === 'deliver');
  const isShutdown = ({ kind, time }: RecordedEvent, at: number): boolean =>
    (kind === 'crash' || kind === 'link') && at > lastDelivery && run.duration - time < STUCK_HANDLER;
  return { ...run, events: run.events.filter((event, at) => !isShutdown(event, at)) };
}

export function endingOf(whole: RecordedRun): TestEnding {
  const run = withoutShutdown(whole);
  const recent = run.events.filter(({ time }) => time >= run.duration - WINDOW);
  const requests = recent.flatMap((event) => (event.kind === 'send' ? [event.call] : []));
  return {
    seconds: Math.max(2, Math.ceil(Math.min(WINDOW, run.duration) / 1000)),
    facts: [
      ...leadership(requests, run),
      ...rejections(recent),
      `The servers sent ${plural(requests.length, 'request')}, and gave up on ${recent.filter(({ kind }) => kind === 'drop').length}.`,
      ...Array.from({ length: run.servers }, (_, node) => finalState(run, node)),
    ],
  };
}
