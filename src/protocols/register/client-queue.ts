/** What the clients of both registers share: they queue commands and run one operation at a time. */
import type { Action } from '../../engine/action.ts';
import { set, start } from '../../engine/effect.ts';
import type { NodeDisplay } from '../../engine/view-model.ts';
import { type Body, type Node, type NodeId, nodesOf, type World } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';

interface Invocation {
  readonly kind: 'read' | 'write';
  /** The value to write; initially empty for a read. */
  readonly value: string;
}

export interface QueueingClient {
  /** The operation in progress. */
  readonly now: Invocation | null;
  readonly queue: readonly string[];
  /** The outcome of the last operation, such as `read 7`. */
  readonly last: string;
}

/** The rules that queue a command, and that restart the retry timer after a crash. */
export const queueRules = <S extends QueueingClient, B extends Body>(cite: string, timer: string) => {
  const { onCommand, onBoot } = bareRulesFor<S, B>();
  return {
    enqueue: onCommand({
      cite,
      then: ({ self, command }) => [set<S>({ ...self, queue: [...self.queue, command.trim()] })],
    }),
    resume: onBoot({
      cite,
      when: ({ self }) => self.now !== null,
      then: () => [start(timer)],
    }),
  };
};

export const canStart = ({ self }: { readonly self: QueueingClient }): boolean =>
  self.now === null && self.queue.length > 0;

/** Parses the first queued command (`X?` or `X=7`) and returns it with the rest of the queue. */
export function dequeue(self: QueueingClient): Invocation & Pick<QueueingClient, 'queue'> {
  const [command = '', ...queue] = self.queue;
  return command.endsWith('?')
    ? { kind: 'read', value: '', queue }
    : { kind: 'write', value: command.replace(/^.*=/, ''), queue };
}

export function clientDisplay({ state }: Node): NodeDisplay {
  const { now, last } = state as QueueingClient;
  const badge = now ? (now.kind === 'read' ? 'reading' : `writing ${now.value}`) : outcomeInWords(last);
  const result = now ? '' : last.replace(/^(read|write)/, (verb) => verb[0]!).replace(/^gave up.*/, 'abort');
  return { role: 'client', mark: 'client', ...(badge && { badge }), ...(result && { result }) };
}

export const outcomeInWords = (last: string): string =>
  last.replace(/^write/, 'wrote').replace(/^gave up/, 'aborted');

const clientsOf = (world: World) => nodesOf(world, 'client') as readonly Node<QueueingClient>[];

/** More cards than this do not fit side by side on a phone. */
const LONGEST_ROW = 5;

/** Replicas only talk to clients, so the two kinds face each other. */
export function rows({ setup: { cluster } }: World): readonly (readonly NodeId[])[] | undefined {
  const both = ['server', 'client'].map((kind) => cluster.byKind.get(kind) ?? []);
  return both.every(({ length }) => length <= LONGEST_ROW) ? both : undefined;
}

const isBusy = ({ state }: Node<QueueingClient>): boolean => state.now !== null || state.queue.length > 0;

/** The commands that menus and random runs offer, and the clients that still wait for a result. */
export const clientRequests = {
  commands: (): readonly string[] => ['X=7', 'X=8', 'X?'],
  requests(world: World): readonly Action[] {
    const time = Math.floor(world.now);
    return clientsOf(world)
      .filter((client) => client.up && !isBusy(client))
      .map(({ id }) => ({ kind: 'command', node: id, command: time % 2 === 0 ? 'X?' : `X=${time}` }));
  },
  waiting: (world: World): readonly NodeId[] =>
    clientsOf(world)
      .filter(isBusy)
      .map(({ id }) => id),
};
