/** What the ballot board shows: promises and acceptances per ballot, globally or as known to one node. */
import type {
  BoardNode,
  Ledger,
  LedgerCell,
  LedgerProposal,
  LedgerReplies,
  LedgerRow,
} from '../../engine/view-model.ts';
import { listInWords, plural } from '../../engine/words.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { acceptorsIn, hasPromises, promisesIn } from './facts.ts';
import {
  acceptorsOf,
  fastBallot,
  hueOf,
  idsIn,
  ownerOf,
  proposersOf,
  quorumsMeet,
  votesNeeded,
} from './roles.ts';
import {
  type Ballot,
  ballotsOf,
  type AcceptorRecord,
  type PaxosHistory,
  quorumsIn,
  votersFor,
} from './history.ts';
import type { AcceptorState, LearnerState, ProposerState, ServerState } from './state.ts';
import { choiceIn } from './value-rule.ts';
import { violationIn } from './violations.ts';
import { atBallot } from './words.ts';

/** `quorums: any 2 of 3 · always intersect`. It names the phases only if their sizes are set separately. */
export function quorumsInWords(world: World): string {
  const { options } = world.setup;
  const quorums = quorumsIn(world);
  const { size, phase2, fast } = quorums;
  const hasPhase1 = !world.off.includes('PSW-PHASE1');
  const phase1 = hasPhase1 ? promisesIn(world) : phase2;
  const sizes =
    hasPhase1 && (options.quorums === 'flexible' || phase1 !== phase2)
      ? `quorum sizes: ${phase1} in phase 1, ${phase2} in phase 2`
      : `quorums: any ${phase2} of ${size}`;
  const fastToo = fastBallot(options) === 0 ? '' : `, ${fast} fast`;
  return `${sizes}${fastToo} · ${quorumsMeet({ ...quorums, phase1 }) ? 'always intersect' : 'may be disjoint'}`;
}

function cellOf(node: NodeId, { n, records }: Ballot, { world, past }: View): LedgerCell {
  const mark = records.find((one) => one.node === node);
  if (!mark) return { node, state: 'none' };
  const { promise, votes, refused, forgotten, votedSince } = mark;
  const report = promise && promise.na > 0 ? { report: atBallot(promise.va!, promise.na) } : {};
  const rest = { ...report, ...(forgotten && !votedSince && { forgotten }) };
  if (votes.length > 0) {
    const { na, va } = nodeOf(world, node).state as AcceptorState;
    const isOverwritten = past !== undefined && (na !== n || !votes.includes(va!));
    return {
      node,
      state: 'accepted',
      value: votes.join(' and '),
      ...rest,
      ...(isOverwritten && { isOverwritten }),
    };
  }
  const isBound = promise && !world.off.includes('PSW-PROMISE');
  // A rejection is newer than a promise for the same ballot.
  return { node, state: refused ? 'refused' : isBound ? 'promised' : 'none', ...rest };
}

/** The value most accepted in a ballot, and by whom. */
function mostAccepted(ballot: Ballot): { readonly v: string; readonly by: readonly NodeId[] } | undefined {
  const values = [...new Set(ballot.records.flatMap(({ votes }) => votes))];
  return values.map((v) => ({ v, by: votersFor(ballot, v) })).sort((a, b) => b.by.length - a.by.length)[0];
}

/** The facts from which the table is built. */
interface View {
  readonly world: World;
  readonly ballots: readonly Ballot[];
  /** The history, in the global view, which alone can tell that a ballot can no longer succeed. */
  readonly past?: PaxosHistory;
  /** The proposers whose state is known. */
  readonly proposers: readonly NodeId[];
}

/** Whether higher promises rule out a quorum for this ballot. */
function isTooLate(ballot: Ballot, { world, past }: View, needed: number): boolean {
  if (!past) return false;
  const acceptors = acceptorsOf(idsIn(world));
  const lost = acceptors.filter((id) => {
    const voted = ballot.records.some((mark) => mark.node === id && mark.votes.length > 0);
    return !voted && (nodeOf(world, id).state as AcceptorState).np > ballot.n;
  });
  return acceptors.length - lost.length < needed;
}

function becomes(ballot: Ballot, view: View): string {
  const [{ size }, phase1] = [quorumsIn(view.world), promisesIn(view.world)];
  const needed = votesNeeded(quorumsIn(view.world), view.world.setup.options, ballot.n);
  const most = mostAccepted(ballot);
  if (most && most.by.length >= needed) return `chosen: ${most.by.length} of ${size}`;
  if (isTooLate(ballot, view, needed)) return most ? `${most.by.length} of ${size}, preempted` : 'preempted';
  if (most) return `${most.by.length} of ${size}, not chosen`;
  if (ballot.issued.length === 0 && view.world.off.includes('PSW-PROMISE')) return 'no proposal yet';
  const promises = ballot.records.filter(({ promise }) => promise).length;
  if (promises === 0 && ballot.issued.length === 0 && view.world.off.includes('PSW-PHASE1'))
    return `0 of ${size}, not chosen`;
  if (promises < phase1 && ballot.issued.length === 0)
    return promises === 0 ? 'no promise yet' : `${plural(promises, 'promise')}, needs ${phase1}`;
  // A promise is recorded when it is sent. The proposer may never receive it.
  return ballot.issued.length > 0
    ? `proposes ${ballot.issued.join(' and ')}`
    : `${plural(promises, 'promise')} sent`;
}

/** Whether a ballot's choice is a violation. A single node can tell only that it knows of two values. */
function violates(ballot: Ballot, view: View): boolean {
  const { n } = ballot;
  if (view.past) return violationIn(view.past, n, mostAccepted(ballot)?.v) !== undefined;
  const chosen = chosenIn(view);
  return chosen.some((one) => one.n === n && one.v !== chosen.at(-1)!.v);
}

const PHASES = [
  { request: 'Prepare', reply: 'Promise' },
  { request: 'Accept', reply: 'Accepted' },
];

/** The parts of a ballot's two phases that apply. A weakened protocol may have only the second. */
const inPhases = <T>({ off }: World, both: readonly T[]): readonly T[] =>
  off.includes('PSW-PHASE1') ? both.slice(1) : both;

function proposalOf({ proposals: [proposal] = [] }: Ballot, world: World): LedgerProposal | undefined {
  if (!proposal) return undefined;
  const { v, promises: reports } = proposal;
  // The switches may have changed since, so the proposal is compared with what the published rule demands.
  const due = choiceIn({ promises: reports, own: null }, { ...world, off: [] });
  const same = reports.filter(({ va }) => va === v).sort((a, b) => a.na - b.na)[0];
  const source = due.value !== v && same ? same : reports.find(({ from }) => from === due.decisive[0]);
  return {
    value: v,
    heard: reports.map(({ from }) => from),
    ...(source && { report: { node: source.from, ballot: source.na, isIgnored: source.va !== v } }),
  };
}

function repliesTo(
  { n, by, issued }: Ballot,
  needed: number,
  { world, proposers }: View,
): readonly LedgerReplies[] | undefined {
  if (!proposers.includes(by)) return undefined;
  const { ballot, phase, promises, accepts, value } = nodeOf(world, by).state as ProposerState;
  if (ballot !== n || phase === 'idle' || (phase === 'accepting' && (issued[0] ?? value) !== value))
    return undefined;
  const votes = accepts.filter(({ v }) => v === (value ?? accepts[0]!.v));
  return inPhases(world, [
    { had: promises.map(({ from }) => from), needed: promisesIn(world), isAwaited: phase === 'preparing' },
    { had: votes.map(({ from }) => from), needed, isAwaited: phase === 'accepting' },
  ]);
}

function rowOf(ballot: Ballot, view: View, columns: readonly NodeId[]): LedgerRow {
  const { options } = view.world.setup;
  const needed = votesNeeded(quorumsIn(view.world), options, ballot.n);
  const voters = mostAccepted(ballot)?.by ?? [];
  const [proposal, replies] = [proposalOf(ballot, view.world), repliesTo(ballot, needed, view)];
  return {
    epoch: { word: 'ballot', number: ballot.n, hue: hueOf(options, ballot.n) },
    by: ballot.by,
    cells: columns.map((id) => cellOf(id, ballot, view)),
    says: becomes(ballot, view),
    voters,
    chosen: voters.length >= needed,
    ...(voters.length >= needed && violates(ballot, view) && { violates: true }),
    ...(proposal && { proposal }),
    ...(replies && { replies }),
  };
}

/** Describes the intersection of the newest phase 1 quorum with an earlier phase 2 quorum. */
function shared({ world, ballots }: View): string | undefined {
  const quorums = quorumsIn(world);
  const isChosen = (ballot: Ballot): boolean =>
    (mostAccepted(ballot)?.by.length ?? 0) >= votesNeeded(quorums, world.setup.options, ballot.n);
  const chosen = ballots.findLast(isChosen);
  const promised = ballots.find(({ n, records }) => {
    return n > (chosen?.n ?? Infinity) && records.filter(({ promise }) => promise).length >= quorums.phase1;
  });
  if (!chosen || !promised) return undefined;
  const voters = mostAccepted(chosen)!.by;
  const both = promised.records
    .filter(({ node, promise }) => promise && voters.includes(node))
    .map(({ node }) => node);
  if (both.length === 0)
    return `The quorums are disjoint, so ballot ${promised.n} misses what ballot ${chosen.n} chose.`;
  if (both.length > 1)
    return `${listInWords(both)} are in the quorums of both ballot ${chosen.n} and ballot ${promised.n}.`;
  // With a rule disabled, the promise may not report the value.
  return world.off.length === 0
    ? `${both[0]} accepted ${mostAccepted(chosen)!.v} in ballot ${chosen.n}, and reports it to ballot ${promised.n}.`
    : `${both[0]} accepted ballot ${chosen.n} and promised ballot ${promised.n}.`;
}

/** What is chosen, each with its ballot, newest first. */
function chosenIn({
  ballots,
  world,
}: View): readonly { readonly v: string; readonly n: number; readonly by: readonly NodeId[] }[] {
  const quorums = quorumsIn(world);
  return ballots.flatMap((ballot) => {
    const most = mostAccepted(ballot);
    const isChosen = most && most.by.length >= votesNeeded(quorums, world.setup.options, ballot.n);
    return isChosen ? [{ v: most.v, n: ballot.n, by: most.by }] : [];
  });
}

function inWords(view: View): string {
  const { ballots, past: all } = view;
  if (ballots.length === 0) return all ? 'No ballot has started.' : 'It knows of no ballot.';
  const chosen = chosenIn(view);
  const [last] = chosen;
  const other = chosen.find(({ v }) => v !== last?.v);
  if (last && other)
    return `Agreement is violated: ${last.v} is chosen in ballot ${last.n}, and ${other.v} in ballot ${other.n}.`;
  for (const { n, v } of chosen) {
    const why = view.past && violationIn(view.past, n);
    if (why !== undefined) return `${v} is chosen in ballot ${n}, but ${why}.`;
  }
  const met = shared(view);
  if (met !== undefined) return met;
  if (last) return `${last.v} is chosen, by ${listInWords(last.by)} in ballot ${last.n}.`;
  return all ? 'Nothing is chosen yet.' : 'As far as it knows, nothing is chosen.';
}

/** Collects one node's knowledge by ballot. */
class Notes {
  private readonly records = new Map<number, Map<NodeId, AcceptorRecord>>();

  add(n: number, node: NodeId, fact: Partial<AcceptorRecord>): void {
    if (n === 0) return;
    const row = this.records.get(n) ?? new Map<NodeId, AcceptorRecord>();
    const old = row.get(node) ?? { node, promise: null, votes: [], refused: false, forgotten: false };
    this.records.set(n, row.set(node, { ...old, ...fact }));
  }

  /** A ballot of which nothing but its existence is known. */
  begin(n: number): void {
    if (n > 0 && !this.records.has(n)) this.records.set(n, new Map());
  }

  ballots(world: World): readonly Ballot[] {
    const proposers = proposersOf(idsIn(world));
    return [...this.records]
      .sort(([a], [b]) => b - a)
      .map(([n, records]) => ({
        n,
        by: ownerOf(world.setup.options, proposers, n) ?? '',
        records: [...records.values()],
        issued: [],
      }));
  }
}

/** The ballots as known from one node's state and received messages. */
function knownTo(world: World, id: NodeId): readonly Ballot[] {
  const notes = new Notes();
  const { kind, state } = nodeOf(world, id);
  const { np, na, va, ballot, promises, accepts, nacks, heard } = state as ServerState;
  if (kind === 'acceptor' || kind === 'server') {
    notes.add(np, id, { promise: na < np ? { na, va } : null });
    if (na > 0) notes.add(na, id, { votes: [va!] });
  }
  if (kind === 'proposer' || kind === 'server') {
    notes.begin(ballot);
    for (const report of promises) {
      notes.add(ballot, report.from, { promise: { na: report.na, va: report.va } });
      if (report.na > 0) notes.add(report.na, report.from, { votes: [report.va!] });
    }
    for (const from of nacks) notes.add(ballot, from, { refused: true });
    for (const { from, n, v } of accepts) notes.add(n, from, { votes: [v] });
  }
  if (kind === 'learner' || kind === 'server')
    for (const { from, n, v } of heard) notes.add(n, from, { votes: [v] });
  return notes.ballots(world);
}

/** If a rule is off, one number may be used for several proposals. Each is then a ballot of its own, the latest first. */
function byProposal(ballot: Ballot): readonly Ballot[] {
  const { proposals = [], records } = ballot;
  if (proposals.length < 2) return [ballot];
  return proposals.toReversed().map((proposal) => ({
    ...ballot,
    by: proposal.by,
    issued: [proposal.v],
    proposals: [proposal],
    records: records.map((one) => ({ ...one, votes: one.votes.filter((v) => v === proposal.v) })),
  }));
}

/** The global table, or that of `viewer`. */
export function ledger(world: World, history: unknown, viewer?: NodeId): Ledger {
  const past = history as PaxosHistory;
  const proposers = proposersOf(idsIn(world)).filter((id) => id === (viewer ?? id));
  const view: View =
    viewer === undefined
      ? { world, proposers, ballots: ballotsOf(past.ballots).flatMap(byProposal), past }
      : { world, proposers, ballots: knownTo(world, viewer) };
  const columns = acceptorsOf(idsIn(world));
  const bound = hasPromises(world) ? acceptorsIn(world) : [];
  return {
    columns,
    rows: view.ballots.map((ballot) => rowOf(ballot, view, columns)),
    says: inWords(view),
    quorums: quorumsInWords(world),
    phases: inPhases(world, PHASES),
    ...((viewer === undefined || bound.length === 0) && {
      promised: Object.fromEntries(bound.map(({ id, state }) => [id, state.np])),
    }),
  };
}

/** The learners, and then the proposers, which write to the acceptors more often. A server has all roles, and so no place here. */
export function boardNodes(world: World): readonly BoardNode[] {
  return [...idsIn(world)('learner'), ...idsIn(world)('proposer')].map((node) => {
    const { kind, state } = nodeOf(world, node);
    const { chosen, phase, value, own } = state as Partial<LearnerState & ProposerState>;
    const known = phase === 'done' ? value : chosen?.v;
    if (known) return { node, says: 'knows', value: known, knows: true };
    return own ? { node, says: 'wants', value: own } : { node, says: kind };
  });
}
