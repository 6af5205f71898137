/** The exercises, each loaded on demand. */
import type { BuildExercise } from './exercise.ts';

export const exercises: Readonly<Record<string, () => Promise<BuildExercise>>> = {
  raft: async () => (await import('./raft/raft.ts')).raft,
  paxos: async () => (await import('./paxos/paxos.ts')).paxos,
};

export const exerciseCalled = async (id: string): Promise<BuildExercise | undefined> =>
  Object.hasOwn(exercises, id) ? exercises[id]!() : undefined;
