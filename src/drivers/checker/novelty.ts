/**
 * Remembers snapshots for each kind of situation that random runs have reached, so that later runs can resume from
 * the rare ones. A situation is described only by what every protocol shows on screen: roles, epochs, logs and
 * the rule that fired.
 */
import { fingerprintOf, fold } from '../../engine/fingerprint.ts';
import type { LogCell } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Node, World } from '../../engine/world.ts';
import type { Rng } from './rng.ts';
import { SnapshotPool } from './snapshot-pool.ts';
import type { Snapshot } from './trace.ts';

/** Only the end of a long log is compared. */
const COMPARED_ENTRIES = 8;

/** The priority of a commit that one node alone knows of, or that only a minority stores. */
const AT_RISK = 12;

/** The priority of a rule. One that seldom fires counts for more than a rare combination of common ones. */
const RULE = 4;

interface Outline {
  readonly state: unknown;
  readonly role: number;
  readonly epoch: number;
  /** The index of the first of `cells`, and the highest committed index. */
  readonly first: number;
  readonly commit: number;
  readonly cells: readonly (LogCell | undefined)[];
}

function outlineOf({ viewModel }: Protocol, node: Node, world: World): Outline {
  const { role, epoch, decision, badge } = viewModel.nodeDisplay(node, world);
  const log = viewModel.log(node);
  const first = log ? Math.max(log.first, log.last - COMPARED_ENTRIES) : 1;
  const cells: (LogCell | undefined)[] = [];
  for (let index = first; log && index <= log.last; index++) cells.push(log.cell(index));
  // Single-value consensus counts as a log of one entry: the decision, or else the last word of the node's badge.
  const text = log ? undefined : (decision?.text ?? badge?.match(/\p{L}+/gu)?.at(-1));
  if (text !== undefined) cells.push({ index: 1, epoch: epoch?.number ?? 0, text });
  return {
    state: node.state,
    role: fingerprintOf(role.split(' ', 1)[0]),
    epoch: epoch?.number ?? 0,
    first,
    commit: log?.commit ?? (decision ? 1 : 0),
    cells,
  };
}

const CONFLICT = 1;
const COMMITTED = 2;
/** The log that lacks a committed entry ends in the later epoch, so a new leader may prefer it. */
const OUTRANKED = 512;

const reconfigurationsFrom = ({ cells, first }: Outline, index: number): number =>
  cells.filter((cell, i) => first + i >= index && cell?.kind === 'members').length;

/** Describes the first index at which two logs differ, independently of values and position; 0 if there is none. */
function firstDifference(a: Outline, b: Outline): number {
  let lag = 0;
  const end = Math.max(a.first + a.cells.length, b.first + b.cells.length);
  for (let index = Math.max(a.first, b.first); index < end; index++) {
    const mine = a.cells[index - a.first];
    const theirs = b.cells[index - b.first];
    const commits = (index <= a.commit ? 4 : 0) | (index <= b.commit ? 8 : 0);
    if (mine?.text === theirs?.text) {
      if (commits !== 12) lag ||= commits;
      continue;
    }
    const which = mine && theirs ? 2 + Math.sign(mine.epoch - theirs.epoch) : mine ? 4 : 5;
    const memberships = Math.min(3, reconfigurationsFrom(a, index) + reconfigurationsFrom(b, index));
    const conflict = mine && theirs ? CONFLICT : 0;
    if (memberships > 0) return conflict | (memberships << 7);
    const lead = (a.cells.at(-1)?.epoch ?? 0) - (b.cells.at(-1)?.epoch ?? 0);
    const isOutranked = (index <= a.commit && lead < 0) || (index <= b.commit && lead > 0);
    return conflict | (commits ? COMMITTED : 0) | commits | (which << 4) | (isOutranked ? OUTRANKED : 0);
  }
  return lag;
}

const textAt = ({ cells, first }: Outline, index: number): string | undefined => cells[index - first]?.text;

/** Whether most servers lack the entry that is committed at an index, and no reconfiguration explains it. */
function isOnMinority(index: number, servers: readonly Outline[]): boolean {
  const text = textAt(
    servers.find(({ commit }) => commit >= index)!,
    index,
  );
  const holders = servers.filter(
    (one) =>
      one.first > index ||
      (text === undefined ? one.first + one.cells.length > index : textAt(one, index) === text),
  );
  return (
    2 * holders.length < servers.length && servers.every((server) => reconfigurationsFrom(server, 0) === 0)
  );
}

/** A hash of the names of the fields that a step has changed. It tells the branches of a rule apart. */
export function changedFields(was: unknown, is: unknown): number {
  const [before, after] = [was, is] as Readonly<Record<string, unknown>>[];
  let print = 0;
  for (const name in after) if (after[name] !== before![name]) print = fold(print, fingerprintOf(name));
  return print;
}

export class NoveltyArchive<T extends Snapshot> {
  /** By how the nodes differ from each other. */
  readonly states: SnapshotPool<T>;
  /** By what the last step did: its rules, the node's role, the fields that changed, and whether its message was late. */
  readonly steps: SnapshotPool<T>;
  /** By the types of message that the last step sent. */
  readonly sent: SnapshotPool<T>;
  /** The latest outline of each node, by its index. */
  private readonly outlines: Outline[] = [];
  private minorityCommit: T | undefined;
  private readonly protocol: Protocol;

  constructor(protocol: Protocol, rng: Rng) {
    this.protocol = protocol;
    this.states = new SnapshotPool(rng);
    this.steps = new SnapshotPool(rng);
    this.sent = new SnapshotPool(rng);
  }

  /** Files the snapshot under the rules that fired, and under how its node now differs from each correct server. */
  offer(snapshot: T, before: World, isLate: boolean): void {
    const { world, fired } = snapshot.moment;
    const last = fired.at(-1);
    if (!last || last.node in world.byzantine) return;
    const actor = world.setup.cluster.index.get(last.node)!;
    if (before.nodes[actor]!.sent !== world.nodes[actor]!.sent)
      for (const { sentAt, body } of world.inFlight)
        if (sentAt === world.now) this.sent.file(fingerprintOf(body.type), 1, snapshot);
    if (before.nodes[actor]!.state === world.nodes[actor]!.state) return;
    const was = this.outline(before, actor);
    const mine = this.outline(world, actor);
    const isClient = world.nodes[actor]!.kind === 'client';
    const others = world.nodes.flatMap(({ id, kind }, i) =>
      i === actor || kind === 'client' || id in world.byzantine ? [] : [this.outline(world, i)],
    );
    const highest = Math.max(...others.map(({ commit }) => commit));
    const rules = fired.slice(0, 3).reduce((print, { rule }) => fold(print, fingerprintOf(rule)), 0);
    const fields = changedFields(was.state, mine.state);
    this.steps.file(fold(fold(rules, fields), was.role + (isLate ? 1 : 0)), 1, snapshot);
    for (const { rule } of fired) this.steps.file(fingerprintOf(rule), RULE, snapshot);
    if (isClient) {
      const isFragile = others.filter(({ commit }) => commit === highest).length === 1;
      this.states.file(
        fold(rules, isFragile ? 1 : 0),
        isFragile && fired.some(({ notes }) => notes.some(({ what }) => what === 'answered')) ? AT_RISK : 1,
        snapshot,
      );
      return;
    }
    let conflict = 0;
    for (const theirs of others) {
      const difference = firstDifference(mine, theirs);
      conflict |= difference & CONFLICT;
      const priority =
        difference & OUTRANKED ? 2 * AT_RISK : difference & CONFLICT ? 4 : difference & COMMITTED ? 2 : 1;
      this.states.file(
        fold(mine.role, difference * 3 + Math.sign(mine.epoch - theirs.epoch)),
        priority,
        snapshot,
      );
    }
    // Restarts matter only where they lose state that the protocol must recover.
    const restarts = this.protocol.mayCrash ? Math.min(2, snapshot.trace?.restarts ?? 0) : 0;
    this.states.file(rules + restarts, 1, snapshot);
    // Whether quorums still intersect after a reconfiguration depends on the rule that made it and on the cluster size.
    if (
      reconfigurationsFrom(mine, 0) > Math.max(...[was, ...others].map((one) => reconfigurationsFrom(one, 0)))
    )
      this.states.file(fold(rules, others.length + 2), AT_RISK, snapshot);
    if (mine.first + mine.cells.length <= highest && isOnMinority(highest, [mine, ...others])) {
      this.states.file(fold(mine.role, -1), AT_RISK, snapshot);
      // A server that has lost its log in a crash is expected to recover it, but not one that discards an entry.
      if (snapshot.moment.message && was.first + was.cells.length > highest) this.minorityCommit = snapshot;
    }
    if (mine.commit <= Math.max(highest, was.commit)) return;
    if (isOnMinority(mine.commit, [mine, ...others])) this.minorityCommit = snapshot;
    const hasRival = others.some(({ role, epoch }) => role === mine.role && epoch !== mine.epoch);
    this.states.file(fold(conflict + (hasRival ? 2 : 0) + 4 * restarts, mine.role), AT_RISK, snapshot);
  }

  /** Hands out, once, the latest snapshot from which on only a minority stores a committed entry. */
  takeMinorityCommit(): T | undefined {
    const { minorityCommit } = this;
    this.minorityCommit = undefined;
    return minorityCommit;
  }

  private outline(world: World, index: number): Outline {
    const node = world.nodes[index]!;
    if (this.outlines[index]?.state !== node.state)
      this.outlines[index] = outlineOf(this.protocol, node, world);
    return this.outlines[index]!;
  }
}
