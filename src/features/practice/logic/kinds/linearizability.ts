/** Judges a register's history. In a tricky problem, it is not linearizable. */
import { listInWords } from '../../../../engine/words.ts';
import { type NodeId, nodeOf } from '../../../../engine/world.ts';
import { contradiction, linearization } from '../../../../protocols/kit/linearizable.ts';
import type { ClientOperation, RegisterHistory } from '../../../../protocols/register/history.ts';
import { sequentialOrder } from '../../../../protocols/register/sequential.ts';
import {
  type ClientState,
  FIRST,
  type RegisterBody,
  type ServerState,
} from '../../../../protocols/register/state.ts';
import { numbered } from '../lists.ts';
import type { Generator, Part } from '../problem.ts';
import type { Random } from '../random.ts';
import { Recorder } from '../recorder.ts';

type RegisterRun = Recorder<ServerState, RegisterBody>;
type History = readonly ClientOperation[];
/** Why `a` has to come before `b`, if it does. */
type Precedence = (a: ClientOperation, b: ClientOperation) => string | undefined;

const REPLICAS = numbered('S', 3);
const CLIENTS = numbered('C', 3);
const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f'];

const textOf = ({ kind, value }: ClientOperation): string => `${kind} ${value}`;

/** Runs the commands on a store whose reads ask one replica, while clients start and finish in random order. */
function runClients(run: RegisterRun, random: Random, commands: readonly string[]): void {
  const operationOf = (id: NodeId): ClientState['now'] =>
    (nodeOf(run.world, id).state as unknown as ClientState).now;
  const waiting = [...commands];
  const exchange = (
    client: NodeId,
    [request, reply]: readonly [string, string],
    replicas: readonly NodeId[],
  ): void =>
    void run.do(
      `${replicas.join(' ')} receive ${request} from ${client}`,
      `${client} receives ${reply} from ${replicas.join(' ')}`,
    );
  while (waiting.length > 0 || CLIENTS.some(operationOf)) {
    const client = random.pick(CLIENTS);
    const operation = operationOf(client);
    if (operation) {
      if (operation.phase === 'ask') exchange(client, ['Query', 'Reply'], [random.pick(REPLICAS)]);
      if (operation.kind === 'write') exchange(client, ['Update', 'Ack'], random.subset(REPLICAS, 2));
      run.dropFrom(client);
    } else if (waiting.length > 0) run.do(`submit ${waiting.shift()} to ${client}`);
  }
}

/** The first reason why these letters are not a legal order of the history. */
function flawIn(history: History, letters: readonly string[], precedes: Precedence): string | undefined {
  const order = letters.map((letter) => history[LETTERS.indexOf(letter)]!);
  const wrongCount = LETTERS.find(
    (letter, i) => history[i] && letters.filter((one) => one === letter).length !== 1,
  );
  if (wrongCount) return `Your order must contain operation ${wrongCount} exactly once.`;
  for (const [i, early] of order.entries())
    for (const [j, late] of order.entries()) {
      const reason = j > i && precedes(late, early);
      if (reason) return `You put ${letters[i]} before ${letters[j]}, but ${reason}.`;
    }
  let value: string | undefined = FIRST.value;
  for (const [i, operation] of order.entries()) {
    if (operation.kind === 'read' && operation.value !== value)
      return `In your order, the register holds ${value} when ${letters[i]} reads ${operation.value}.`;
    value = operation.value;
  }
  return undefined;
}

/** Asks for an order. `overlooked` is the mistake in claiming that there is none. */
function orderPart(
  history: History,
  order: History | undefined,
  precedes: Precedence,
  overlooked: string,
): Omit<Part, 'prompt' | 'hint' | 'explanation'> {
  return {
    shape: 'sequence',
    items: LETTERS.slice(0, history.length),
    answer: order?.map((operation) => LETTERS[history.indexOf(operation)]!) ?? [],
    accepts: (given) => (order ? flawIn(history, given, precedes) === undefined : given.length === 0),
    mistake: (given) => (given.length === 0 ? overlooked : flawIn(history, given, precedes)!),
  };
}

export const linearizability: Generator = (protocol, random, isTricky) => {
  const run: RegisterRun = Recorder.start(protocol, [...REPLICAS, ...CLIENTS]);
  run.do('switch off RSW-MEET', 'switch off RSW-BACK').step('The history', 'operations', true);
  const later = random.shuffle(['X=8', ...Array.from({ length: random.between(3, 4) }, () => 'X?')]);
  runClients(run, random, ['X=7', ...later]);
  const history = (run.history as RegisterHistory).asked;
  const nameOf = (operation: ClientOperation): string => LETTERS[history.indexOf(operation)]!;
  const [linear, sequential] = [linearization(history, FIRST.value), sequentialOrder(history)];
  const valuesRead = new Set(history.flatMap(({ kind, value }) => (kind === 'read' ? [value] : [])));
  // Where the order of the table is an answer, nothing has to be worked out.
  const isObvious = flawIn(history, history.map(nameOf), () => undefined) === undefined;
  if ((linear === undefined) !== isTricky || valuesRead.size < 2 || isObvious) return undefined;
  // A history that is sequentially consistent teaches more, because it separates the two models.
  if (!sequential && random.chance(0.7)) return undefined;

  const inOrder = (order: History): string =>
    order.map((one) => `${nameOf(one)} (${textOf(one)})`).join(', ');
  const first = linear
    ? `One order is ${inOrder(linear)}. It respects real time, and each read returns the latest write.`
    : `It is not linearizable. Look only at ${listInWords(contradiction(history, FIRST.value).map((one) => `${nameOf(one)} (${one.client}: ${textOf(one)})`))}: every order that respects their real-time order makes a read miss the latest write.`;
  const second = linear
    ? 'A linearizable history is also sequentially consistent, with the same order.'
    : sequential
      ? `It is sequentially consistent, because operations of different clients may be reordered: ${inOrder(sequential)}.`
      : 'It is not sequentially consistent either: in every order that keeps each client’s own order, some read misses the latest write.';
  run.explain(
    'This history comes from a store that answers each read from one replica, which may be behind.',
  );
  run.explain(first).explain(second);
  return {
    statement: `Three clients use a register that initially holds ${FIRST.value}. Each bar runs from the call of an operation to its return.`,
    history: history.map((one) => ({
      client: one.client,
      text: `${nameOf(one)}: ${textOf(one)}`,
      from: one.from,
      to: one.to,
    })),
    table: {
      caption: 'The same operations, with the times of their calls and returns',
      columns: ['Operation', 'Client', 'Result', 'Call', 'Return'],
      rows: history.map((one) => [nameOf(one), one.client, textOf(one), String(one.from), String(one.to)]),
    },
    parts: [
      {
        prompt: 'Is this history linearizable? Give the letters in an order that shows it, or write `none`.',
        ...orderPart(
          history,
          linear,
          (a, b) => (a.to < b.from ? `${nameOf(a)} returned before ${nameOf(b)} was called` : undefined),
          'There is such an order. Operations that overlap may take effect in either order, whichever was called first.',
        ),
        hint: 'An operation that returns before another is called must come first, and each read must return the latest write before it.',
        explanation: first,
      },
      {
        prompt: 'Is it sequentially consistent? Give an order that shows it, or write `none`.',
        ...orderPart(
          history,
          sequential,
          (a, b) =>
            a.client === b.client && a.from < b.from ? `${a.client} ran ${nameOf(a)} first` : undefined,
          'There is such an order. A read may be moved before another client’s write, even if that write had returned.',
        ),
        hint: 'Only each client’s own order must be kept, and each read must return the latest write before it.',
        explanation: second,
      },
    ],
    solution: run.solution,
  };
};
