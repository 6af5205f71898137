/** The held-out mutations of Raft. Do not read this file if you work on the search. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [];
