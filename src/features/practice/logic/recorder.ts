/** Runs lesson actions on the engine, and records them with their explanations as the steps of a solution. */
import { forkRun, latest, type Run, startRun } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import {
  type Body,
  type Message,
  type NodeId,
  nodeOf,
  type Options,
  type World,
} from '../../../engine/world.ts';
import { idFrom } from '../../../course/lesson/ids/id.ts';
import { readAction } from '../../../course/lesson/language/sides.ts';
import type { Block, ClusterSpec, Panel, Step } from '../../../course/lesson/lesson.ts';
import type { Picture } from '../../../course/lesson/picture.ts';
import { setupOfLesson } from '../../../course/lesson/playback/setup.ts';
import { inlineOf } from './inline.ts';
import type { PracticeProblem } from './problem.ts';

/** `S` is the state of the nodes that the problem is about, and `B` the protocol's messages. */
export class Recorder<S, B extends Body> {
  readonly #run: Run;
  readonly #cluster: ClusterSpec;
  readonly #steps: (Step & { readonly blocks: Block[] })[] = [];
  /** The actions since the last `step` or `explain`. */
  readonly #actions: string[] = [];

  private constructor(run: Run, cluster: ClusterSpec) {
    this.#run = run;
    this.#cluster = cluster;
  }

  static start<S, B extends Body>(
    protocol: Protocol,
    nodes: readonly NodeId[],
    options: Options = {},
  ): Recorder<S, B> {
    const cluster: ClusterSpec = { nodes, clients: [], seed: 1, options, timers: 'held', timeouts: {} };
    const setup = setupOfLesson({ id: 'practice', cluster }, protocol, (_line, _column, message) => {
      throw new Error(message);
    });
    return new Recorder(startRun(protocol, setup), cluster);
  }

  get world(): World<S, B> {
    return latest(this.#run).world as World<S, B>;
  }

  /** What the protocol's `History` has recorded. */
  get history(): unknown {
    return latest(this.#run).history;
  }

  get violated(): readonly string[] {
    return latest(this.#run).broken.map(({ property }) => property);
  }

  get solution(): PracticeProblem['solution'] {
    return { protocol: this.#run.protocol.id, cluster: this.#cluster, steps: this.#steps };
  }

  state(id: NodeId): S {
    return nodeOf(this.world, id).state;
  }

  inFlight<T extends B['type']>(type: T): readonly Message<Extract<B, { type: T }>>[] {
    return this.world.inFlight.filter(
      (message): message is Message<Extract<B, { type: T }>> => message.body.type === type,
    );
  }

  /** A copy for trying actions that are not part of the solution. */
  fork(): Recorder<S, B> {
    return new Recorder(forkRun(this.#run, latest(this.#run).index, 1), this.#cluster);
  }

  do(...actions: readonly string[]): this {
    const sides = [{ run: this.#run, since: 0 }];
    for (const text of actions) {
      const action = readAction('do', text, sides);
      if (!action.ok) throw new Error(`${text}: ${action.message}`);
      action.play(sides);
      this.#actions.push(text);
    }
    return this;
  }

  /** Delivers the messages of this type that are in flight to these nodes, if there are any. */
  deliver(type: B['type'], to: readonly NodeId[]): this {
    return this.inFlight(type).some((message) => to.includes(message.to))
      ? this.do(`${to.join(' ')} receive ${type} from every node`)
      : this;
  }

  /** Drops the messages in flight, except those to these nodes. */
  drop(except: readonly NodeId[] = []): this {
    const lost = this.world.inFlight.filter(({ to }) => !except.includes(to));
    if (lost.length > 0 && except.length === 0) return this.do('drop all');
    return this.do(...lost.map(({ from, to, body }) => `drop ${body.type} ${from} -> ${to}`));
  }

  /** Drops the messages in flight from this node. */
  dropFrom(sender: NodeId): this {
    const lost = this.world.inFlight.filter(({ from }) => from === sender);
    return this.do(...lost.map(({ to, body }) => `drop ${body.type} ${sender} -> ${to}`));
  }

  /** Opens a step of the solution in the current state. The panel is below the network, unless it `isMain`. */
  step(title: string, panel: Panel, isMain = false): this {
    this.#steps.push({
      id: idFrom(title),
      title,
      line: 1,
      ...(isMain ? { show: [panel], focus: panel as Picture } : { show: ['network', panel] }),
      blocks: this.#takeActions(),
    });
    return this;
  }

  /** Adds a paragraph, which is shown while the actions since the previous one play. */
  explain(text: string): this {
    const prose: Block = { kind: 'prose', line: 1, prose: [{ kind: 'paragraph', text: inlineOf(text) }] };
    this.#steps.at(-1)!.blocks.push(prose, ...this.#takeActions());
    return this;
  }

  #takeActions(): Block[] {
    const lines = this.#actions.splice(0).map((text) => ({ line: 1, column: 1, text }));
    return lines.length > 0 ? [{ kind: 'do', line: 1, lines }] : [];
  }
}
