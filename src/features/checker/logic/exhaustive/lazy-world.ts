import type { Message, Node, World } from '../../../../engine/world.ts';

/** The environment: a global state without its nodes and messages. */
export type Environment = Omit<World, 'nodes' | 'inFlight'>;

/** A global state whose messages are built on access. This also reveals which checks depend on them. */
export class LazyWorld implements World {
  readonly setup: World['setup'];
  readonly now: number;
  readonly cuts: World['cuts'];
  readonly off: World['off'];
  readonly held: boolean;
  readonly heldSince: number;
  readonly network: World['network'];
  readonly byzantine: World['byzantine'];

  readonly nodes: readonly Node[];
  private readonly messages: () => readonly Message[];

  constructor(environment: Environment, nodes: readonly Node[], messages: () => readonly Message[]) {
    this.nodes = nodes;
    this.messages = messages;
    this.setup = environment.setup;
    this.now = environment.now;
    this.cuts = environment.cuts;
    this.off = environment.off;
    this.held = environment.held;
    this.heldSince = environment.heldSince;
    this.network = environment.network;
    this.byzantine = environment.byzantine;
  }

  get inFlight(): readonly Message[] {
    return this.messages();
  }
}
