/** Reads a stretch of a branch into arrows, marks and intervals, each with its place in causal order. */
import { type Action, hasRole } from '../../../../engine/action.ts';
import type { Facts } from '../../../../engine/facts.ts';
import { KEY_EVENT_CATEGORIES } from '../../../../engine/key-event.ts';
import {
  displayName,
  type MessageDisplay,
  type NodeDisplay,
  shownViolations,
  type ValueDisplay,
  type ViewModel,
} from '../../../../engine/view-model.ts';
import { isPaused } from '../../../../engine/node-faults.ts';
import { findInFlight, type Message, type NodeId, slownessOf, type World } from '../../../../engine/world.ts';
import { type Branch, eventAt, type Moment } from '../../../../simulator/timeline/timeline.ts';
import { lifelineLabel } from '../../../narration/action.ts';
import { type Hue, hueOfEpoch } from '../../../shared/drawing/epoch.ts';
import { endOf, type MessageEnd, sentBetween } from '../../../../simulator/timeline/messages.ts';
import { epochLed, hasCuts } from '../events.ts';
import { clockInWords } from '../../../shared/labels/status-line.ts';
import { type ColumnKind, CausalGrid, type GridPlace, isRoutine } from './grid.ts';
import { cutLinks, cutOffGroups } from './rows.ts';

/** A message. `from` and `to` are indexes in the cluster. */
export interface TracedMessage {
  message: Message;
  display: MessageDisplay;
  readonly from: number;
  readonly to: number;
  readonly column: ColumnKind;

  readonly start: GridPlace;
  /** The indexes of the moments at which it was sent, and last sent, changed or ended. */
  readonly sent: number;
  touched: number;
  /** `cuts` are the sender's cut links at that time. */
  end?: { readonly how: MessageEnd; readonly place: GridPlace; readonly time: number; readonly cuts: number };
  /** The partition that began while it was in flight, and will stop it. */
  severed?: { readonly place: GridPlace; readonly time: number };
  isDelayed: boolean;
  readonly isCopy: boolean;
  /** A Byzantine node constructed it. */
  readonly isForged: boolean;
}

/** An event on a lifeline. `settled` is a commit or a decision, and `fault` a change of its clock or disk. */
export interface TracedMark {
  readonly kind:
    | 'crash'
    | 'restart'
    | 'pause'
    | 'resume'
    | 'fault'
    | 'timeout'
    | 'leads'
    | 'settled'
    | 'violation';
  readonly node: number;
  readonly place: GridPlace;
  readonly index: number;
}

/** The value with which a node enters a round. */
export interface TracedPreference extends Pick<TracedMark, 'node' | 'place'> {
  readonly round: number;
  readonly value: ValueDisplay;
}

/** An interval in which nodes lead, are down or paused, are cut off together, or have lost the link between them. Without `from`, it began before the stretch. */
export interface TracedInterval {
  readonly kind: 'leads' | 'down' | 'paused' | 'cut off' | 'cut link';
  readonly nodes: readonly number[];
  readonly hue?: Hue;
  /** The links that are cut meanwhile, for nodes that are cut off. */
  readonly cuts?: World['cuts'];
  readonly from: GridPlace | undefined;
  to?: GridPlace;
  /** The same in virtual ms. */
  readonly since: number;
  until?: number;
  /** The epoch that it leads, in words. */
  readonly epoch?: string | undefined;
}

export interface TraceSource {
  readonly branch: Branch;
  readonly facts: Facts;
  readonly viewModel: ViewModel;
  /** Leaves out the messages and marks of other nodes, so that they do not affect the layout either. */
  readonly viewpoint?: NodeId | undefined;
}

const HEARTBEATS = 'heartbeats';

export class Trace {
  readonly grid: CausalGrid;
  readonly messages: TracedMessage[] = [];
  readonly marks: TracedMark[] = [];
  readonly intervals: TracedInterval[] = [];
  readonly preferences: TracedPreference[] = [];
  /** The indexes of the first and the latest moment read. */
  readonly start: number;
  index: number;
  private readonly source: TraceSource;
  private readonly inFlight = new Map<number, TracedMessage>();
  private readonly displays: (NodeDisplay | undefined)[] = [];
  private readonly ledEpochs: (number | undefined)[] = [];
  private readonly ongoing: (TracedInterval | undefined)[] = [];
  private cutOff: readonly TracedInterval[] = [];
  private readonly known: readonly TracedMessage[];

  /** `known` are the messages of another trace from the same start, which saves wording them again after a seek back. */
  constructor(source: TraceSource, start: number, known: readonly TracedMessage[] = []) {
    this.known = known;
    const { world } = source.branch.moments[start]!;
    this.source = source;
    this.start = this.index = start;
    this.grid = new CausalGrid(world.nodes.length);
    for (const message of world.inFlight.toSorted((a, b) => a.sentAt - b.sentAt))
      this.add(message, world, this.grid.placeOf(world.setup.cluster.index.get(message.from)!));
    for (const node of world.nodes.keys()) this.readRole(node, world, undefined);
    this.readCuts(world, undefined);
  }

  /** Reads on through the moment `index`. No reset may lie on the way. */
  readTo(index: number): this {
    const { moments } = this.source.branch;
    while (this.index < index) {
      const { world } = moments[this.index++]!;
      this.read(moments[this.index]!, world);
    }
    return this;
  }

  private read(moment: Moment, before: World): void {
    const { world, message } = moment;
    const action = moment.action!;
    const sent = sentBetween(before, world);
    switch (action.kind) {
      case 'deliver':
      case 'lose':
      case 'drop':
        return this.readEnd(moment, before, sent);
      case 'delay':
      case 'tamper':
      case 'duplicate':
        return this.readChange(action, message!, world, sent);
      case 'cut':
      case 'heal':
        return this.readPartition(action.kind === 'heal', world, before);
      case 'crash':
      case 'restart':
      case 'fire':
      case 'command':
      case 'forge':
      case 'given':
      case 'turn':
        return this.readAction(action, moment, before, sent);
      case 'pause':
        return this.readFault(action.node, 'pause', lifelineLabel(action), world);
      case 'resume':
        return this.readFault(action.node, 'resume', 'resume', world);
      default:
        if (hasRole(action, 'fault') && 'node' in action)
          this.readFault(action.node, 'fault', lifelineLabel(action), world);
    }
  }

  private readEnd(moment: Moment, before: World, sent: readonly Message[]): void {
    const { world, index } = moment;
    const message = moment.message!;
    const how = endOf(moment)!;
    const node = world.setup.cluster.index.get(message.to)!;
    const traced = this.inFlight.get(message.id);
    this.inFlight.delete(message.id);
    if (traced) {
      const { start, isDelayed } = traced;
      const place =
        how === 'lost'
          ? this.grid.lose(traced.from, node, start.boundary, isDelayed)
          : this.grid.receive(node, start.boundary, isDelayed, sent.length > 0);
      traced.end = { how, place, time: world.now, cuts: world.cuts[traced.from]! };
      traced.touched = index;
    }
    if (how === 'delivered') this.readEffects(node, moment, before, sent, traced);
  }

  private readChange({ kind }: Action, message: Message, world: World, sent: readonly Message[]): void {
    const traced = this.inFlight.get(message.id);
    if (!traced) return;
    for (const copy of sent) this.add(copy, world, traced.start, undefined, traced);
    traced.message = findInFlight(world, message.id)!;
    traced.display = this.source.viewModel.messageDisplay(traced.message, world);
    traced.isDelayed ||= kind === 'delay';
    traced.touched = this.index;
  }

  private readPartition(heals: boolean, world: World, before: World): void {
    if (world.cuts.every((row, i) => row === before.cuts[i]) || this.source.viewpoint !== undefined) return;
    const title = heals ? 'heal' : cutOffGroups(world).length > 0 ? 'partition' : 'link cut';
    const place = this.grid.fault([...world.nodes.keys()], title, this.index);
    this.readCuts(world, place);
    for (const message of world.inFlight) {
      const traced = this.inFlight.get(message.id);
      if (traced && traced.message.lost !== message.lost)
        Object.assign(traced, { message, severed: { place, time: world.now } });
    }
  }

  private readCuts(world: World, place: GridPlace | undefined): void {
    if (this.source.viewpoint !== undefined) return;
    if (place) for (const interval of this.cutOff) Object.assign(interval, { to: place, until: world.now });
    const groups = hasCuts(world) ? cutOffGroups(world) : [];
    const start = { from: place, since: world.now };
    this.cutOff = [
      ...groups.map((nodes) => ({ kind: 'cut off' as const, nodes, cuts: world.cuts, ...start })),
      ...cutLinks(world, groups).map((nodes) => ({ kind: 'cut link' as const, nodes, ...start })),
    ];
    this.intervals.push(...this.cutOff);
  }

  private readFault(id: NodeId, kind: TracedMark['kind'], title: string, world: World): void {
    if (!this.isSeen(id)) return;
    const node = world.setup.cluster.index.get(id)!;
    const place = this.grid.fault([node], title, this.index);
    this.mark(kind, node, place);
    this.readRole(node, world, place);
  }

  private readAction(
    action: Extract<Action, { readonly node: NodeId }>,
    moment: Moment,
    before: World,
    sent: readonly Message[],
  ): void {
    const { world } = moment;
    const { kind } = action;
    const node = world.setup.cluster.index.get(action.node)!;
    if (this.isSeen(action.node) && (kind === 'crash' || kind === 'restart')) {
      this.readFault(action.node, kind, kind, world);
      if (kind === 'crash') return;
    } else if (kind === 'given' || kind === 'turn') {
      this.readRole(node, world, this.grid.placeOf(node));
      return;
    }
    if (this.isSeen(action.node) || sent.some(({ to }) => this.isSeen(to))) this.grid.begin(node);
    const first = this.messages.length;
    this.readEffects(node, moment, before, sent, undefined);
    const news = this.messages.slice(first).find(({ column }) => !isRoutine(column));
    // In synchronous rounds every message begins with a timer, which is no timeout.
    if (
      kind === 'fire' &&
      !this.source.viewModel.timerWords?.[action.timer] &&
      news &&
      !news.display.route &&
      this.isSeen(action.node)
    )
      this.mark('timeout', node, news.start);
  }

  /** Reads what a node did in its latest event, which `cause` triggered. */
  private readEffects(
    node: number,
    moment: Moment,
    before: World,
    sent: readonly Message[],
    cause: TracedMessage | undefined,
  ): void {
    const { world, index, broken } = moment;
    const place = this.grid.placeOf(node);
    const { id, state } = world.nodes[node]!;
    if (this.isSeen(id) && state !== before.nodes[node]!.state) {
      const was = this.displays[node];
      if (this.readRole(node, world, place)) this.mark('leads', node, place);
      else if (this.settles(node, moment, before, was)) this.mark('settled', node, place);
    }
    // In the order of the protocol's phases, because one event can complete several.
    const columns = sent
      .filter(({ from, to }) => this.isSeen(from) || this.isSeen(to))
      .map((message) => ({ message, rank: this.phaseIndex(message) }))
      .sort((a, b) => a.rank - b.rank || a.message.body.type.localeCompare(b.message.body.type, 'en'));
    const first = this.messages.length;
    for (const { message } of columns) {
      const isSame = (other: TracedMessage): boolean =>
        other.message.to === message.to && other.message.body === message.body;
      this.add(message, world, place, cause, this.messages.slice(first).find(isSame));
    }
    const added = broken.slice(this.source.branch.moments[index - 1]!.broken.length);
    const isViolation = shownViolations(this.source.viewModel, added).length > 0;
    if (isViolation && this.source.viewpoint === undefined) this.mark('violation', node, place);
  }

  /** Whether the node committed or decided. Without a log or a decision, its key events tell. */
  private settles(node: number, moment: Moment, before: World, was: NodeDisplay | undefined): boolean {
    const { facts, viewModel, branch } = this.source;
    const { world, index, history } = moment;
    const { id } = world.nodes[node]!;
    if (id in world.byzantine) return false;
    const { decision } = this.displays[node] ?? {};
    if (decision) return decision.text !== was?.decision?.text;
    const log = facts.log(world.nodes[node]!);
    if (log) return log.committed > (facts.log(before.nodes[node]!)?.committed ?? 0);
    // A protocol without declarations reports every change of state as a result.
    if (viewModel.ledger === undefined && !viewModel.lazy?.queries.includes('ledger')) return false;
    const past = branch.moments[index - 1]!.history;
    const event = facts.keyEvent(eventAt(branch, index)!, history, past);
    return event !== undefined && KEY_EVENT_CATEGORIES[event.kind] === 'result';
  }

  /** Ends and begins the node's intervals. Returns whether it has begun to lead. */
  private readRole(node: number, world: World, place: GridPlace | undefined): boolean {
    const { viewModel } = this.source;
    const { id, up } = world.nodes[node]!;
    if (!this.isSeen(id)) return false;
    this.displays[node] = up ? viewModel.nodeDisplay(world.nodes[node]!, world) : undefined;
    this.readPreference(node, place);
    const [was, epoch] = [this.ledEpochs[node], epochLed(this.source, world.nodes[node]!, world)];
    this.ledEpochs[node] = epoch?.number;
    const kind = !up ? 'down' : isPaused(world.nodes[node]!) ? 'paused' : epoch && 'leads';
    const ongoing = this.ongoing[node];
    if (ongoing?.kind === kind && epoch?.number === was) return false;
    if (ongoing && place) Object.assign(ongoing, { to: place, until: world.now });
    const hue = hueOfEpoch(epoch, viewModel.firstEpoch);
    const next: TracedInterval | undefined = kind && {
      kind,
      nodes: [node],
      hue,
      from: place,
      since: world.now,
      epoch: clockInWords(epoch),
    };
    this.ongoing[node] = next;
    if (next) this.intervals.push(next);
    this.grid.noteEvent();
    return kind === 'leads' && ongoing?.kind !== 'leads' && ongoing?.kind !== 'paused';
  }

  private readPreference(node: number, place: GridPlace = { boundary: 0, slot: 0 }): void {
    const { preference: value, epoch } = this.displays[node] ?? {};
    if (value && epoch && this.preferences.findLast((one) => one.node === node)?.round !== epoch.number)
      this.preferences.push({ node, place, round: epoch.number, value });
  }

  /** Adds a message that the event at `place` sends. It may answer `cause`, or duplicate `original`. */
  private add(
    message: Message,
    world: World,
    place: GridPlace,
    cause?: TracedMessage,
    original?: TracedMessage,
  ): void {
    if (!this.isSeen(message.from) && !this.isSeen(message.to)) return;
    const { index } = world.setup.cluster;
    const [from, to] = [index.get(message.from)!, index.get(message.to)!];
    const known = this.known[this.messages.length];
    const same = known?.message === message ? known : undefined;
    const display = same?.display ?? this.source.viewModel.messageDisplay(message, world);
    const column = (original ?? same)?.column ?? this.columnOf(message, display, cause);
    const isCopy = original !== undefined;
    const start = original?.start ?? this.grid.send(from, place, column, this.index);
    const [sent, touched] = [this.index, this.index];
    const isForged = sent > this.start && this.source.branch.moments[sent]!.action?.kind === 'forge';
    const traced = {
      message,
      display,
      from,
      to,
      column,
      start,
      sent,
      touched,
      isDelayed: slownessOf(world, message.from, message.to) > 0,
      isCopy,
      isForged,
    };
    this.messages.push(traced);
    this.inFlight.set(message.id, traced);
  }

  private columnOf(
    message: Message,
    { shape }: MessageDisplay,
    cause: TracedMessage | undefined,
  ): ColumnKind {
    const { viewModel } = this.source;
    const answersHeartbeat = cause?.column.kind === 'heartbeat' && cause.message.from === message.to;
    if (answersHeartbeat && (shape === 'success' || shape === 'heartbeat'))
      return { kind: 'ack', title: HEARTBEATS };
    const title = viewModel.phaseOf?.(message) ?? viewModel.phases?.[this.phaseIndex(message)]?.title;
    if (title === undefined && shape === 'heartbeat') return { kind: 'heartbeat', title: HEARTBEATS };
    return { kind: 'phase', title: title ?? displayName(viewModel, message.body.type) };
  }

  private phaseIndex({ body }: Message): number {
    return this.source.viewModel.phases?.findIndex(({ types }) => types.includes(body.type)) ?? -1;
  }

  private mark(kind: TracedMark['kind'], node: number, place: GridPlace): void {
    this.marks.push({ kind, node, place, index: this.index });
    this.grid.noteEvent();
  }

  private isSeen(id: NodeId): boolean {
    return this.source.viewpoint === undefined || this.source.viewpoint === id;
  }
}
