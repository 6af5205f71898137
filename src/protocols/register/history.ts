/** The register's operation history and its linearizability check. */
import type { Fired } from '../../engine/view-model.ts';
import type { History, Sometimes } from '../../engine/property.ts';
import type { NodeId } from '../../engine/world.ts';
import { type Finding, propertyOf } from '../kit/judging.ts';
import { contradiction, type Operation } from '../kit/linearizable.ts';
import { aborted, holding, invoked, type PossibleCopies, returned } from '../kit/register-judge.ts';
import { FIRST } from './state.ts';

export interface ClientOperation extends Operation {
  readonly client: NodeId;
}

export interface RegisterHistory {
  readonly asked: readonly ClientOperation[];
  /** A logical clock that ticks at every invocation and response. */
  readonly time: number;
  readonly copies: PossibleCopies;
}

export const history: History<RegisterHistory> = {
  start: () => ({ asked: [], time: 0, copies: holding(FIRST.value) }),
  next(past, { fired }) {
    let { asked, time, copies } = past;
    // One step can end an operation and begin the next, so the notes are read and not the client's state.
    for (const { node: client, notes } of fired)
      for (const { what, because: value } of notes) {
        const now = time + 1;
        if (what === 'read' || what === 'write') {
          asked = [...asked, { client, kind: what, value, from: now, to: Infinity }];
          // Named by its time, because a client that crashes with unsynced writes can forget an open operation.
          copies = invoked(copies, String(now), what === 'write' ? value : undefined);
        } else if (what === 'done' || what === 'aborted') {
          const at = asked.findLastIndex((one) => one.client === client && one.to === Infinity);
          const open = asked[at];
          if (!open) continue;
          const name = String(open.from);
          asked = what === 'done' ? asked.with(at, { ...open, value, to: now }) : asked.toSpliced(at, 1);
          copies = what === 'done' ? returned(copies, name, value!) : aborted(copies, name);
        } else continue;
        time = now;
      }
    return time === past.time ? past : { asked, time, copies };
  },
};

/** Whether an operation completed or aborted in this firing. */
export const endsOperation = ({ notes }: Fired): boolean =>
  notes.some(({ what }) => what === 'done' || what === 'aborted');

const someCompleted =
  (test: (one: ClientOperation, all: readonly ClientOperation[]) => boolean): Sometimes['test'] =>
  (_, past) => {
    const completed = (past as RegisterHistory).asked.filter(({ to }) => to < Infinity);
    return completed.some((one) => test(one, completed));
  };

export const sometimes: Readonly<Record<string, Sometimes>> = {
  written: { says: 'a write completes', test: someCompleted(({ kind }) => kind === 'write') },
  read: {
    says: 'a read returns a written value',
    test: someCompleted(({ kind, value }) => kind === 'read' && value !== FIRST.value),
  },
  concurrent: {
    says: 'two concurrent operations complete',
    test: someCompleted((one, all) => all.some(({ from }) => one.from < from && from < one.to)),
  },
};

/** Describes an operation: `C1 reads 7`. */
export const inWords = ({ client, kind, value }: ClientOperation): string =>
  `${client} ${kind === 'read' ? 'reads' : 'writes'} ${value}`;

/** A reduced set of operations that is not linearizable, if any. */
function violationIn({ asked, copies }: RegisterHistory): Finding | undefined {
  if (copies.length > 0) return undefined;
  const few = contradiction(asked, FIRST.value);
  return {
    says: `${few.map((one, i) => `${i === 0 ? '' : few[i - 1]!.to < one.from ? ', then ' : ', meanwhile '}${inWords(one)}`).join('')}: this history is not linearizable.`,
    nodes: [...new Set(few.map(({ client }) => client))],
  };
}

export const linearizability = propertyOf<RegisterHistory>(
  'ONE',
  {
    name: 'Linearizability',
    cite: 'Herlihy & Wing 1990 §2.2',
    says: 'Each operation appears to take effect at one instant between its invocation and its response.',
  },
  (_, is, was) => (is === was ? undefined : violationIn(is)),
);
