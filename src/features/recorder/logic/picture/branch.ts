/** Builds the moments of an excerpt for the views. Nothing is simulated: every state is a recorded one. */
import { latest, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import type { Action } from '../../../../engine/action.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { findInFlight, type Message, type World } from '../../../../engine/world.ts';
import type { Branch, Moment } from '../../../../simulator/timeline/timeline.ts';
import type { RecordingFinding } from '../judging/findings.ts';
import { type RecordedCall, type RecordedEvent, serverName } from '../run.ts';
import type { ExcerptFrame, ServerSnapshot } from './excerpt.ts';
import type { RecordedBody } from './protocol.ts';

export const messageIdOf = ({ sent }: RecordedCall, isReply: boolean): number => 2 * sent + Number(isReply);

/** Recorded gaps range from microseconds to seconds, so the picture's clock only keeps the order. */
const PACE: Partial<Record<RecordedEvent['kind'], number>> = {
  send: 1,
  deliver: 2,
  return: 2,
  crash: 1,
  start: 1.5,
  state: 0.3,
  apply: 1,
};

/** It ends with room for the messages in flight. */
export const durationOf = (frames: readonly ExcerptFrame[]): number =>
  frames.reduce((sum, { event }) => sum + (PACE[event.kind] ?? 0), 2);

type CallFrame = ExcerptFrame & { readonly event: Extract<RecordedEvent, { call: unknown }> };

class BranchBuilder {
  readonly moments: Moment[];
  private world: World;
  private broken: Moment['broken'] = [];
  private readonly frames: readonly ExcerptFrame[];
  private readonly duration: number;
  private readonly showsNetwork: boolean;

  constructor(protocol: Protocol, frames: readonly ExcerptFrame[], showsNetwork: boolean) {
    const { before } = frames[0]!;
    const first = latest(startRun(protocol, setupOf(protocol, { nodes: { server: before.length } })));
    this.frames = frames;
    this.duration = durationOf(frames);
    this.showsNetwork = showsNetwork;
    this.world = { ...first.world, cuts: before.map(({ cuts }) => (showsNetwork ? cuts : 0)) };
    before.forEach((server, node) => this.set(node, server));
    this.moments = [{ ...first, world: this.world }];
  }

  add(frame: ExcerptFrame): void {
    const { event, before, after } = frame;
    const node = serverName(event.node);
    this.world = { ...this.world, now: this.world.now + (PACE[event.kind] ?? 0) };
    // What the events that were left out have changed.
    before.forEach(
      (server, i) => this.set(i, server) && this.push({ kind: 'given', node: serverName(i), text: '' }),
    );
    if (event.kind !== 'link') this.showLinks(before);
    this.set(event.node, after[event.node]!);
    if ('call' in event) this.addCall(frame as CallFrame);
    else if (event.kind === 'crash') this.push({ kind: 'crash', node });
    else if (event.kind === 'start' && event.isRestart) this.push({ kind: 'restart', node });
    else if (event.kind === 'state' && event.before) this.push({ kind: 'command', node, command: '' });
    else this.push({ kind: 'given', node, text: '' });
  }

  mark({ rule, says, server }: RecordingFinding): void {
    this.broken = [{ property: rule, says, nodes: [server] }];
    this.push({ kind: 'command', node: server, command: '' });
  }

  /** A partition is recorded link by link, and drawn as one change. */
  showLinks(cluster: readonly ServerSnapshot[]): void {
    const [old, cuts] = [this.world.cuts, cluster.map((server) => server.cuts)];
    if (!this.showsNetwork || cuts.every((row, i) => row === old[i])) return;
    this.world = { ...this.world, cuts };
    this.push({ kind: cuts.some((row, i) => row & ~old[i]!) ? 'cut' : 'heal', links: [] });
  }

  private addCall(frame: CallFrame): void {
    const { kind, call } = frame.event;
    if (kind === 'return') this.end('deliver', messageIdOf(call, true));
    else if (kind === 'send') {
      this.send(frame);
      this.push({ kind: 'command', node: serverName(call.from), command: '' });
    } else if (kind === 'deliver') {
      // The diagram draws a handler as one point, from which its reply leaves.
      const reply = this.frames.find(({ event }) => event.kind === 'reply' && event.call === call);
      if (reply && findInFlight(this.world, messageIdOf(call, false))) this.send(reply as CallFrame);
      this.end('deliver', messageIdOf(call, false));
    }
    if (
      (kind === 'send' || kind === 'reply') &&
      this.showsNetwork &&
      frame.isLost &&
      frame !== this.frames.at(-1)
    )
      this.end('lose', messageIdOf(call, kind === 'reply'));
  }

  private send({ event: { call, reply } }: CallFrame): void {
    const [from, to] = reply ? [call.to, call.from] : [call.from, call.to];
    const { nodes, inFlight, now } = this.world;
    const message: Message<RecordedBody> = {
      id: messageIdOf(call, reply !== undefined),
      from: serverName(from),
      to: serverName(to),
      body: { type: call.name, call, reply },
      sentAt: now,
      endsAt: this.duration,
      lost: '',
    };
    const sender = nodes[from]!;
    const sent = sender.sent.with(to, sender.sent[to]! + 1);
    this.world = {
      ...this.world,
      inFlight: [...inFlight, message],
      nodes: nodes.with(from, { ...sender, sent }),
    };
  }

  private end(kind: 'deliver' | 'lose', id: number): void {
    const message = findInFlight(this.world, id);
    if (!message) return;
    this.world = { ...this.world, inFlight: this.world.inFlight.filter((one) => one !== message) };
    this.push({ kind, message: id }, message);
  }

  /** Returns whether that changes anything. */
  private set(node: number, server: ServerSnapshot): boolean {
    const { nodes } = this.world;
    if (nodes[node]!.state === server) return false;
    this.world = {
      ...this.world,
      nodes: nodes.with(node, { ...nodes[node]!, up: server.up, state: server }),
    };
    return true;
  }

  private push(action: Action, message?: Message): void {
    this.moments.push({
      ...this.moments[0]!,
      index: this.moments.length,
      broken: this.broken,
      world: this.world,
      action,
      message,
    });
  }
}

/** `showsNetwork` adds cut links and lost messages. */
export function branchOf(
  protocol: Protocol,
  frames: readonly ExcerptFrame[],
  showsNetwork: boolean,
  violation: RecordingFinding | undefined,
): Branch {
  const builder = new BranchBuilder(protocol, frames, showsNetwork);
  for (const frame of frames) {
    builder.add(frame);
    if (frame.at === violation?.at) builder.mark(violation);
  }
  builder.showLinks(frames.at(-1)!.after);
  return { id: 0, moments: builder.moments, forked: undefined };
}
