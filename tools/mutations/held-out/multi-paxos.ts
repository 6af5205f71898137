/** The held-out mutations of Multi-Paxos. Do not read this file if you work on the search. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [];
