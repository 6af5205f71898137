/** What the network's delay and loss are measured against: the setup, and the timeout after which a node gives up on another. */
import type { Protocol } from '../../engine/protocol.ts';
import { teachingOf } from '../../engine/teaching.ts';
import { displayName } from '../../engine/view-model.ts';
import type { Setup, World } from '../../engine/world.ts';

export interface FailureTimeout {
  /** The timeout's name, such as `election timeout`. */
  readonly name: string;
  /** In virtual ms. */
  readonly min: number;
  readonly max: number;
}

export const rangeInWords = ({ min, max }: Pick<FailureTimeout, 'min' | 'max'>): string =>
  `${min === max ? '' : `${Math.round(min)}–`}${Math.round(max)} ms`;

/** Undefined if no node gives up on another after a timeout. */
export function failureTimeoutOf(
  protocol: Protocol,
  { cluster, options }: Setup,
): FailureTimeout | undefined {
  const timer = teachingOf(protocol).failureTimer ?? 'election';
  const length = [...cluster.byKind.keys()]
    .map((kind) => protocol.kinds[kind]!.timers(options)[timer])
    .find(Boolean);
  if (!length) return undefined;
  const name = `${displayName(protocol, timer)} timeout`;
  return typeof length === 'number' ? { name, min: length, max: length } : { name, ...length };
}

export const isNetworkPoor = ({ network, setup }: World): boolean =>
  network.loss > 0 || network.latencyMax > setup.network.latencyMax;
