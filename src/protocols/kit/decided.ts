/** The Committed row of a replicated service: what is decided, and which clients have been acknowledged. */
import type { Value } from '../../engine/declarations.ts';
import type { CommittedLog, Commitment } from '../../engine/facts.ts';
import type { Decided } from '../../engine/view-model.ts';
import type { NodeId, World } from '../../engine/world.ts';
import type { ClientState } from './client.ts';
import type { Task } from './machine.ts';
import type { ServiceHistory } from './service.ts';

/** `lost`: the task was overwritten after it was committed. */
export type CommittedTasks = CommittedLog<
  Task & { readonly epoch?: number; readonly members?: unknown; readonly lost: boolean }
>;

/** The committed tasks as facts. `valueOf` must agree with the nodes' logs. */
export const entriesOf =
  (
    tasksOf: (world: World, history: unknown) => CommittedTasks,
    valueOf = ({ command }: Task): Value => command,
  ): Commitment['log'] =>
  (world, history) => {
    const { through, at } = tasksOf(world, history);
    return {
      through,
      at(position) {
        const task = at(position);
        return task && { value: valueOf(task), epoch: task.epoch, lost: task.lost };
      },
    };
  };

/** Whether a client has received the reply to request `seq`. */
function wasTold(world: World, client: NodeId, seq: number): boolean {
  const { nextSeq, pending } = world.nodes.find(({ id }) => id === client)!.state as ClientState;
  return seq < nextSeq && seq !== pending?.seq;
}

export const decidedBy = (world: World, word: string, { through, at: taskAt }: CommittedTasks): Decided => ({
  word,
  through,
  at(place) {
    const task = taskAt(place);
    if (!task) return undefined;
    const { command, client, seq, noop, members, epoch, lost } = task;
    return {
      text: command,
      lost,
      ...(epoch !== undefined && { epoch }),
      ...(noop ? { kind: 'noop' } : members ? { kind: 'members' } : {}),
      ...(client !== undefined && wasTold(world, client, seq!) && { repliedTo: client }),
    };
  },
});

/**
 * The Committed row for a service in which a request commits when a server first executes it.
 * @public
 */
export function serviceDecided(world: World, history: unknown): Decided {
  const { tasks, disputed } = history as ServiceHistory;
  return decidedBy(world, 'committed', {
    through: tasks.length,
    at(place) {
      const task = tasks.at(place);
      return task && { ...task, lost: disputed.includes(place) };
    },
  });
}
