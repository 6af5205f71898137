/**
 * Remembers snapshots for each kind of situation that random runs have reached, so that later runs can resume from
 * the rare ones. A situation is described only by what every protocol declares: roles, epochs, logs, votes and
 * decisions, and by the rule that fired.
 */
import type { EntryFacts } from '../../../../engine/declarations.ts';
import { isSameValue } from '../../../../engine/facts.ts';
import { fingerprintOf, fold } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Node, World } from '../../../../engine/world.ts';
import type { Rng } from '../rng.ts';
import { SnapshotPool } from './snapshot-pool.ts';
import type { Snapshot } from './trace.ts';

/** Only the end of a long log is compared. */
const COMPARED_ENTRIES = 8;

/** The priority of a commit that one node alone knows of. */
const AT_RISK = 12;

/** The priority of a rule. One that seldom fires counts for more than a rare combination of common ones. */
const RULE = 4;

interface Outline {
  readonly state: unknown;
  readonly role: number;
  readonly epoch: number;
  /** The index of the first of `entries`, and the highest committed index. */
  readonly first: number;
  readonly commit: number;
  readonly entries: readonly (EntryFacts | undefined)[];
}

function outlineOf({ facts }: Protocol, node: Node, world: World): Outline {
  const { role, epoch = 0, vote, decision } = facts.node(node, world);
  const log = facts.log(node);
  const first = log ? Math.max(log.first, log.last - COMPARED_ENTRIES) : 1;
  const entries: (EntryFacts | undefined)[] = [];
  for (let index = first; log && index <= log.last; index++) entries.push(log.entry(index));
  // Single-value consensus counts as a log of one entry.
  const value = log ? undefined : (decision ?? vote);
  if (value !== undefined) entries.push({ epoch, value });
  return {
    state: node.state,
    role: node.up ? fingerprintOf(role) : 0,
    epoch,
    first,
    commit: log?.committed ?? (decision === undefined ? 0 : 1),
    entries,
  };
}

const CONFLICT = 1;
const COMMITTED = 2;
/** The log that lacks a committed entry ends in the later epoch, so a new leader may prefer it. */
const OUTRANKED = 512;

const reconfigurationsFrom = ({ entries, first }: Outline, index: number): number =>
  entries.filter((entry, i) => first + i >= index && entry?.isConfiguration).length;

/** Describes the first index at which two logs differ, independently of values and position; 0 if there is none. */
function firstDifference(a: Outline, b: Outline): number {
  let lagBehind = 0;
  const end = Math.max(a.first + a.entries.length, b.first + b.entries.length);
  for (let index = Math.max(a.first, b.first); index < end; index++) {
    const mine = a.entries[index - a.first];
    const theirs = b.entries[index - b.first];
    const commits = (index <= a.commit ? 4 : 0) | (index <= b.commit ? 8 : 0);
    if (isSameValue(mine?.value, theirs?.value)) {
      if (commits !== 12) lagBehind ||= commits;
      continue;
    }
    const which = mine && theirs ? 2 + Math.sign(mine.epoch - theirs.epoch) : mine ? 4 : 5;
    const memberships = Math.min(3, reconfigurationsFrom(a, index) + reconfigurationsFrom(b, index));
    const conflict = mine && theirs ? CONFLICT : 0;
    if (memberships > 0) return conflict | (memberships << 7);
    const lead = (a.entries.at(-1)?.epoch ?? 0) - (b.entries.at(-1)?.epoch ?? 0);
    const isOutranked = (index <= a.commit && lead < 0) || (index <= b.commit && lead > 0);
    return conflict | (commits ? COMMITTED : 0) | commits | (which << 4) | (isOutranked ? OUTRANKED : 0);
  }
  return lagBehind;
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
    if (mine.commit <= Math.max(highest, was.commit)) return;
    const hasRival = others.some(({ role, epoch }) => role === mine.role && epoch !== mine.epoch);
    this.states.file(fold(conflict + (hasRival ? 2 : 0) + 4 * restarts, mine.role), AT_RISK, snapshot);
  }

  private outline(world: World, index: number): Outline {
    const node = world.nodes[index]!;
    if (this.outlines[index]?.state !== node.state)
      this.outlines[index] = outlineOf(this.protocol, node, world);
    return this.outlines[index]!;
  }
}
