/** The Committed row, and the claim about it, for a service that can commit a request before any server executes it. */
import type { Decided } from '../../engine/view-model.ts';
import type { ClaimSpec } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';
import { type CommittedTasks, decidedBy } from './decided.ts';
import type { Task } from './machine.ts';
import { claim, unless } from './phrases.ts';
import type { ServiceHistory } from './service.ts';
import type { Slots } from './slots.ts';

export interface CommitHistory extends ServiceHistory {
  /** The first request that was committed at each position. Only views and claims use it. */
  readonly committed?: Slots<Task>;
}

export const isSameRequest = (a: Task, b: Task): boolean =>
  a.command === b.command && a.client === b.client && a.seq === b.seq;

/** A committed request is marked as lost once a correct server executes another in its position. */
export function committedLog(_: World, history: unknown): CommittedTasks {
  const { committed, tasks, disputed } = history as CommitHistory;
  let through = 0;
  while (committed?.at(through + 1)) through++;
  return {
    through,
    at(n) {
      const task = committed?.at(n);
      return task && { ...task, lost: disputed.includes(n) || !isSameRequest(task, tasks.at(n) ?? task) };
    },
  };
}

export const committedRow = (world: World, history: unknown): Decided =>
  decidedBy(world, 'committed', committedLog(world, history));

export const committedClaim: ClaimSpec = claim<{ word: string; number: number }>(
  '{word} is committed at {number}',
  'X=1 is committed at 1',
  ({ history }, { word, number }) => {
    const task = (history as CommitHistory).committed?.at(number);
    const found = task?.noop ? 'null' : task?.command;
    return unless(found === word, `${found ?? 'no request'} is committed there`);
  },
);
