/** PBFT's primaries, quorum sizes and water marks, given the options and rule switches. */
import type { Context } from '../../engine/rule.ts';
import type { Body, NodeId } from '../../engine/world.ts';
import { toleratedFaults } from '../kit/lies.ts';

export type Configuration = Pick<Context<unknown, Body>, 'size' | 'options' | 'isEnabled' | 'idsOf'>;

/** Replicas take turns as primary. */
export const primaryOf = (view: number, replicas: readonly NodeId[]): NodeId =>
  replicas[view % replicas.length]!;

/** f. With the option `3f` it is one too many: two quorums may then share only faulty replicas. */
export const assumedFaults = ({ options }: Pick<Configuration, 'options'>, replicas: number): number =>
  options.enough === '3f' ? Math.floor(replicas / 3) : toleratedFaults(replicas);

/** 2f + 1 of 3f + 1: any two quorums share a correct replica. */
export const quorum = (c: Configuration): number => c.size - assumedFaults(c, c.size);
/** f + 1: at least one of them is correct. */
export const weakQuorum = (c: Configuration): number => assumedFaults(c, c.size) + 1;

export const prepareQuorum = (c: Configuration): number =>
  c.isEnabled('BSW-PREPARED') ? quorum(c) - 1 : assumedFaults(c, c.size);
export const commitQuorum = (c: Configuration): number =>
  c.isEnabled('BSW-COMMITTED') ? quorum(c) : weakQuorum(c);
export const checkpointQuorum = (c: Configuration): number => (c.isEnabled('BSW-STABLE') ? quorum(c) : 1);
export const viewChangeQuorum = (c: Configuration): number =>
  c.isEnabled('BSW-VIEW') ? quorum(c) : weakQuorum(c);

/** H = h + k. It bounds the log and keeps a faulty primary from exhausting the sequence numbers. */
export const highWaterMark = (c: Configuration, stable: number): number =>
  c.isEnabled('BSW-WINDOW') ? stable + 2 * Number(c.options.checkpoint) : Infinity;
