/**
 * A compact representation of global states. Node states, messages, histories and environments are interned as
 * integers. A global state is a config (nodes, history and environment) plus a multiset of messages.
 */
import { contentHash, fingerprintOf, fold } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { indexOf, type Message, type Node, type Signed, type World } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { ConfigTable } from './config-table.ts';
import { Interner } from './interner.ts';
import { type Environment, LazyWorld } from './lazy-world.ts';
import { StateHashes } from './state-hashes.ts';
import { renamingsOf, Unordered } from './symmetry.ts';
import { Ints } from './tables.ts';

/** Salts that distinguish signed and covert messages from plain ones with the same body. */
const SIGNED = 43;
const COVERT = 47;

export interface Reductions {
  /** The kinds to which symmetry reduction applies. */
  readonly symmetric: readonly string[];
  /**
   * Keeps signed statements in the network instead of in node states. Receiving one is then not a step;
   * acting on a minimal quorum is.
   */
  readonly batchesQuorums: boolean;
}

const withoutStatements = ({ heard: _, ...node }: Node): Node => node;

export class StateSpace {
  /** The number of nodes. */
  readonly size: number;
  readonly nodes = new Interner<Node>();
  readonly messages = new Interner<Message>();
  /** The receiver's index, by message id. */
  readonly addressees = new Ints();
  readonly histories = new Interner<unknown>();
  readonly environments = new Interner<Environment>();
  /** By message id, the signed statement that it carries. */
  readonly statements: Signed[] = [];
  /** The content hashes of each node's state and each message's body when they were stored. */
  private readonly stateHashes: number[] = [];
  private readonly bodyHashes: number[] = [];
  readonly hashes: StateHashes;
  /** The epoch of each interned node state. */
  private readonly epochs = new Ints();
  /** Whether any of them has one. */
  hasEpochs = false;

  /** Each config is stored as its node ids, followed by its history id and environment id. */
  private readonly configs: ConfigTable;
  /** The config that is being built. */
  private readonly scratch: Int32Array;
  readonly startMessages: readonly number[];
  readonly startConfig: number;

  readonly protocol: Protocol;
  readonly batchesQuorums: boolean;
  readonly startWorld: World;

  /** `start` is the initial moment, with switches already off. */
  constructor(protocol: Protocol, { world, history }: Moment, { symmetric, batchesQuorums }: Reductions) {
    this.protocol = protocol;
    this.batchesQuorums = batchesQuorums;
    this.startWorld = world;
    this.size = world.nodes.length;
    this.hashes = new StateHashes(renamingsOf(world.setup.cluster, symmetric));
    this.configs = new ConfigTable(this.size + 2);
    this.scratch = new Int32Array(this.size + 2);
    this.startConfig = this.internConfig(world, history);
    this.startMessages = [
      ...world.inFlight.filter(({ lost }) => lost === '').map((message) => this.internMessage(message)),
      ...(batchesQuorums ? world.nodes.flatMap((node) => this.internStatements(node)) : []),
    ];
  }

  // Interning

  /**
   * Interns a node by its state and running timers. In synchronous rounds, due times and send counters matter
   * too.
   */
  internNode(given: Node, world: World): number {
    const node = this.batchesQuorums ? withoutStatements(given) : given;
    const { id, up, state, timers, sent } = node;
    const names = Object.keys(timers).sort();
    const hash = contentHash(state);
    let print = fold(fold(fingerprintOf(id), up ? 1 : 0), hash);
    for (const name of names) print = fold(print, fingerprintOf(name));
    if (node.other) print = fold(print, fingerprintOf(node.other));
    if (node.heard) print = fold(print, fingerprintOf(node.heard));
    const { inRounds } = this.protocol;
    if (inRounds) {
      for (const name of names) print = fold(print, timers[name]!.dueAt);
      print = fold(print, fingerprintOf(sent));
    }
    const known = this.nodes.find(print);
    if (known >= 0) return known;
    this.stateHashes.push(hash);
    this.hashes.addPart(
      'node',
      [
        id,
        up,
        state,
        names,
        ...(node.other ? [node.other] : []),
        ...(node.heard ? [new Unordered(node.heard)] : []),
        ...(inRounds ? [names.map((name) => timers[name]!.dueAt), sent] : []),
      ],
      print,
    );
    const { epoch } = this.protocol.facts.node(node, world);
    this.hasEpochs ||= epoch !== undefined;
    this.epochs.push(epoch ?? 0);
    return this.nodes.add(print, node);
  }

  internMessage(message: Message, hash = contentHash(message.body)): number {
    const { from, to, body, meant, signed, covert } = message;
    let print = fold(fold(fingerprintOf(from), fingerprintOf(to)), hash);
    if (meant) print = fold(print, fingerprintOf(meant));
    if (signed) print = fold(print, SIGNED);
    if (covert) print = fold(print, COVERT);
    const known = this.messages.find(print);
    if (known >= 0) return known;
    const id = this.messages.all.length;
    this.messages.add(print, { ...message, id, lost: '' });
    this.statements.push({ by: from, body });
    this.bodyHashes.push(hash);
    this.addressees.push(indexOf(this.startWorld.setup.cluster, to));
    this.hashes.addPart('message', [from, to, body, meant, signed, covert], print);
    return id;
  }

  /** Interns a node's stored statements as messages addressed to it. */
  internStatements({ id, heard }: Node): readonly number[] {
    return (heard ?? []).map(({ by, body }) =>
      this.internMessage({ id: 0, from: by, to: id, body, sentAt: 0, endsAt: 0, lost: '', signed: true }),
    );
  }

  internHistory(history: unknown): number {
    const print = fingerprintOf(history);
    const known = this.histories.find(print);
    if (known >= 0) return known;
    this.hashes.addPart('history', history, print);
    return this.histories.add(print, history);
  }

  internEnvironment(world: World): number {
    const { setup, cuts, off, held, heldSince, network, byzantine } = world;
    const now = this.protocol.inRounds ? world.now : this.startWorld.now;
    const what = [now, cuts, off, held, network, byzantine];
    const print = fingerprintOf(what);
    const known = this.environments.find(print);
    if (known >= 0) return known;
    this.hashes.addPart('environment', what, print);
    return this.environments.add(print, { setup, now, cuts, off, held, heldSince, network, byzantine });
  }

  internConfig(world: World, history: unknown): number {
    world.nodes.forEach((node, i) => {
      this.scratch[i] = this.internNode(node, world);
    });
    this.scratch[this.size] = this.internHistory(history);
    this.scratch[this.size + 1] = this.internEnvironment(world);
    return this.internScratch();
  }

  /** Interns the config that differs from `config` in one node, and has the given history and environment. */
  internSuccessor(config: number, slot: number, node: number, history: number, environment: number): number {
    const { scratch, size } = this;
    const { data } = this.configs.rows;
    const base = config * (size + 2);
    for (let i = 0; i < size; i++) scratch[i] = data[base + i]!;
    scratch[slot] = node;
    scratch[size] = history;
    scratch[size + 1] = environment;
    return this.internScratch();
  }

  private internScratch(): number {
    const { count } = this.configs;
    const config = this.configs.intern(this.scratch);
    if (config === count) this.hashes.addConfig(this.scratch);
    return config;
  }

  // Reading states

  get configCount(): number {
    return this.configs.count;
  }

  nodeIdAt(config: number, slot: number): number {
    return this.configs.rows.data[config * (this.size + 2) + slot]!;
  }

  nodeAt(config: number, slot: number): Node {
    return this.nodes.all[this.nodeIdAt(config, slot)]!;
  }

  historyIdAt(config: number): number {
    return this.configs.rows.data[config * (this.size + 2) + this.size]!;
  }

  historyAt(config: number): unknown {
    return this.histories.all[this.historyIdAt(config)];
  }

  environmentIdAt(config: number): number {
    return this.configs.rows.data[config * (this.size + 2) + this.size + 1]!;
  }

  environmentAt(config: number): Environment {
    return this.environments.all[this.environmentIdAt(config)]!;
  }

  epochOfNode(node: number): number {
    return this.epochs.data[node]!;
  }

  /** The highest epoch in a config. */
  epochOf(config: number): number {
    let most = 0;
    for (let slot = 0; slot < this.size; slot++)
      most = Math.max(most, this.epochs.data[this.nodeIdAt(config, slot)]!);
    return most;
  }

  /** The engine's representation of a state. Messages carry their interned ids. */
  worldOf(config: number, flights: () => readonly Message[]): World {
    const nodes: Node[] = [];
    for (let slot = 0; slot < this.size; slot++) nodes.push(this.nodeAt(config, slot));
    return new LazyWorld(this.environmentAt(config), nodes, flights);
  }

  isStatement(message: number): boolean {
    return this.messages.all[message]!.signed === true;
  }

  /** Whether a rule has changed an interned node state or message in place. */
  isMutated(node: number, message: Message | undefined): boolean {
    return (
      contentHash(this.nodes.all[node]!.state) !== this.stateHashes[node] ||
      (message !== undefined && contentHash(message.body) !== this.bodyHashes[message.id])
    );
  }

  /** Approximate memory use: exact for tables, estimated for objects. */
  get bytes(): number {
    const { nodes, messages, histories } = this;
    const objects = nodes.all.length * 900 + messages.all.length * 300 + histories.all.length * 500;
    return this.hashes.bytes + this.configs.bytes + objects;
  }
}
