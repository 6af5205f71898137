/** The messages that a Byzantine Tangaroa server can construct, and the changes it can make to its own messages in flight. */
import type { Adversary } from '../../engine/adversary.ts';
import { Log } from '../../engine/log.ts';
import { type Message, nodeOf, nodesOf, type Signed } from '../../engine/world.ts';
import type { ClientState } from '../kit/client.ts';
import {
  readRequest,
  recentRequests,
  requestName,
  requestNumber,
  suggestedReplies,
} from '../kit/forged-requests.ts';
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
import { FALSE_RESULT, requestsIn } from '../kit/lies.ts';
import { hasQuorum, quorum } from './checks.ts';
import { names, type Entry, type Request, type ServerState, type TangaroaBody } from './state.ts';

type TangaroaForger = Forger<ServerState, TangaroaBody>;
type Fields = readonly (string | undefined)[];

/** A request in the first client's name with an invalid signature, which any server can detect. */
function unsigned({ world }: TangaroaForger, command: string): Request {
  const { id: client, state } = nodesOf(world, 'client')[0]!;
  return { command, client, seq: (state as ClientState).nextSeq, forged: true };
}

/** `only X=2`: as if its log held just that entry. */
function mutations(
  { body }: Message<TangaroaBody>,
  f: TangaroaForger,
): Readonly<Record<string, TangaroaBody>> {
  if (body.type === 'ClientReply') return { [FALSE_RESULT]: { ...body, response: FALSE_RESULT } };
  if (body.type === 'RequestVote') return { 'a long log': { ...body, lastTerm: body.term, lastIndex: 99 } };
  if (body.type !== 'AppendEntries' && body.type !== 'Stored') return {};
  return Object.fromEntries(
    [...requestsIn(f.world), unsigned(f, `X=${FALSE_RESULT}`)].map((request) => {
      const log = Log.of<Entry>([{ ...request, term: f.self.term }]);
      return [
        `only ${request.command}`,
        body.type === 'Stored'
          ? { ...body, n: 1, print: log.fingerprint }
          : { ...body, after: 0, print: 0, entries: log.slice(1) },
      ];
    }),
  );
}

function requestFrom(f: TangaroaForger, text: string): Request {
  const [, command] = /^unsigned (.+)$/.exec(text) ?? [];
  return command ? unsigned(f, command) : readRequest(text, requestsIn(f.world), f.id);
}

const LOG_SYNTAX = '[REQUEST[@TERM], …] [after N [of SERVER]] [in term T]';
const LOG_PATTERN = String.raw`^(?: (.+?))??(?: after (\d+)(?: of (\S+))?)?(?: in term (\d+))?`;

/** A log made of the first `after` entries of some server's log, followed by the entries that are written out. */
function readLog(
  f: TangaroaForger,
  [entries, index, owner = f.id, digits]: Fields,
): { readonly log: Log<Entry>; readonly after: number; readonly term: number } {
  const [after, term] = [numberOr(index), numberOr(digits, f.self.term)];
  const { log } = nodeOf(f.world, f.server(owner)).state as ServerState;
  if (after > log.length)
    throw new Error(`the log of ${owner} ends at index ${log.length}: use a lower number than ${after}`);
  const more = (entries?.split(/, */) ?? []).map((text): Entry => {
    const [, name, entryTerm] = /^(.*?)(?:@(\d+))?$/.exec(text)!;
    return { ...requestFrom(f, name!), term: numberOr(entryTerm, term) };
  });
  return { log: Log.of([...log.slice(1, after), ...more]), after, term };
}

const currentTerms = (f: TangaroaForger): readonly number[] => unique(f.states.map(({ term }) => term));
const nextTerm = (f: TangaroaForger): number => Math.max(...currentTerms(f)) + 1;

function requestNames(f: TangaroaForger): readonly string[] {
  const signed = requestsIn(f.world);
  return [
    ...recentRequests(signed).map((request) => requestName(request, signed)),
    `unsigned X=${FALSE_RESULT}`,
  ];
}

/** The distinct non-empty log prefixes that end at one of the given indexes. */
function prefixes(f: TangaroaForger, indexes: (state: ServerState) => readonly number[]): readonly string[] {
  const byHash = f.states.flatMap((state, i) =>
    indexes(state)
      .filter((n) => n > 0)
      .map((n) => [state.log.printAt(n), `after ${n} of ${f.servers[i]}`] as const),
  );
  return [...new Map(byHash).values()];
}

function appendEntries(f: TangaroaForger): readonly SuggestedFields[] {
  const voters = (term: number): readonly string[] =>
    f.signers('Vote', (vote) => vote.term === term && vote.candidate === f.id);
  const proof = (term: number, signers = voters(term)): string =>
    `with ${quote(`Vote for ${f.id} in term ${term}`, signers)}`;
  const positions = ['after 0', ...prefixes(f, ({ executed, log }) => [executed, log.length])];
  const other = f.states.findLast(({ election }) => election)?.election;
  return [...currentTerms(f), nextTerm(f)].flatMap((term) => {
    const heartbeat = `in term ${term} ${proof(term)}`;
    if (voters(term).length >= quorum(f))
      return [
        heartbeat,
        ...requestNames(f).flatMap((name) => positions.map((position) => `${name} ${position} ${heartbeat}`)),
      ];
    return [
      heartbeat,
      `in term ${term} ${proof(term, Array<string>(quorum(f)).fill(f.id))}`,
      ...(other
        ? [
            `in term ${term} with ${quote(`Vote for ${other.says.candidate} in term ${other.says.term}`, other.by)}`,
          ]
        : []),
    ].map(malformed);
  });
}

const forms: MessageForms<ServerState, TangaroaBody, 'ClientRequest'> = {
  AppendEntries: {
    syntax: `${LOG_SYNTAX} [with (Vote … from SIGNERS)]`,
    pattern: new RegExp(`${LOG_PATTERN}(?: with (.+))?$`),
    transient: true,
    build(f, ...fields) {
      const { log, after, term } = readLog(f, fields);
      const votes = fields[4] === undefined ? undefined : f.quotedOne(fields[4], 'Vote');
      const election = votes ? assemble(votes, (one) => hasQuorum(f, one)) : null;
      return {
        type: 'AppendEntries',
        term,
        after,
        print: log.printAt(after),
        entries: log.slice(after + 1),
        election,
      };
    },
    suggest: appendEntries,
  },
  Stored: {
    syntax: LOG_SYNTAX,
    pattern: new RegExp(`${LOG_PATTERN}$`),
    build(f, ...fields) {
      const { log } = readLog(f, fields);
      return { type: 'Stored', n: log.length, print: log.fingerprint };
    },
    suggest: (f) => [
      ...prefixes(f, ({ executed, log }) => [Math.min(executed + 1, log.length), log.length]),
      `unsigned X=${FALSE_RESULT}`,
    ],
  },
  Mismatch: {
    syntax: '[in term T]',
    pattern: /^(?: in term (\d+))?$/,
    transient: true,
    build: (f, term) => ({ type: 'Mismatch', term: numberOr(term, f.self.term) }),
    suggest: (f) => [`in term ${nextTerm(f) - 1}`],
  },
  RequestVote: {
    syntax: '[in term T] [with last entry INDEX@TERM]',
    pattern: /^(?: in term (\d+))?(?: with last entry (\d+)@(\d+))?$/,
    transient: true,
    build: ({ id, self: { term, log } }, digits, lastIndex, lastTerm) => ({
      type: 'RequestVote',
      term: numberOr(digits, term + 1),
      candidate: id,
      lastTerm: numberOr(lastTerm, log.at(log.length)?.term),
      lastIndex: numberOr(lastIndex, log.length),
    }),
    suggest: (f) =>
      currentTerms(f).flatMap((term) =>
        ['0@0', `99@${term}`].map((last) => `in term ${term + 1} with last entry ${last}`),
      ),
  },
  Vote: {
    syntax: 'for SERVER [in term T]',
    pattern: /^ for (\S+)(?: in term (\d+))?$/,
    build: (f, candidate, term) => ({
      type: 'Vote',
      term: numberOr(term, f.self.term),
      candidate: f.server(candidate!),
    }),
    suggest: (f) =>
      f.servers.flatMap((id, i) => {
        const { role, term } = f.states[i]!;
        return role === 'candidate' && id !== f.id ? [{ fields: `for ${id} in term ${term}`, to: [id] }] : [];
      }),
  },
  Relay: {
    syntax: '[unsigned] REQUEST',
    pattern: /^ (.+)$/,
    transient: true,
    build: (f, name) => ({ type: 'Relay', request: requestFrom(f, name!) }),
    suggest: requestNames,
  },
  ClientReply: {
    syntax: 'RESULT [for request N] [with leader SERVER]',
    pattern: /^ (.+?)(?: for request (\d+))?(?: with leader (\S+))?$/,
    build: (f, response, seq, leader) => ({
      type: 'ClientReply',
      seq: requestNumber(seq, f.world, f.to),
      status: 'ok',
      response: response!,
      leaderHint: leader ? f.server(leader) : f.self.leader,
    }),
    suggest: (f) => suggestedReplies(f.world),
  },
};

/** `I lead` is a heartbeat with whatever votes the server has received in its term. */
function expand(text: string, { world, id, self }: TangaroaForger): string {
  if (text !== 'I lead') return text;
  const voters = ((nodeOf(world, id).heard ?? []) as readonly Signed<TangaroaBody>[])
    .filter(({ body }) => body.type === 'Vote' && body.term === self.term && body.candidate === id)
    .map(({ by }) => by);
  return voters.length > 0 ? `AppendEntries with ${quote(`Vote for ${id}`, voters)}` : 'AppendEntries';
}

export const adversary: Adversary = byzantineAdversary<ServerState, TangaroaBody>({
  names,
  forms,
  mutations,
  expand,
  example: 'AppendEntries X=1 in term 2',
});
