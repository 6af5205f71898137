/** Reads what an `end` line says about a panic and stuck threads. Earlier versions ignored these fields, so none is refused. */
import type { RecordedPanic, StuckThread } from '../format.ts';
import { clipped, isCount, isObject } from './shapes.ts';

const MOST_THREADS = 100;
const MOST_FRAMES = 8;

const textIn = (value: unknown, most?: number): string | undefined =>
  typeof value === 'string' && value !== '' ? clipped(value, most) : undefined;

const timeIn = (value: unknown): number | undefined =>
  Number.isFinite(value) ? (value as number) : undefined;

const nodeIn = (value: unknown, servers: number): number | undefined =>
  isCount(value) && value < servers ? value : undefined;

export function panicIn(value: unknown, servers: number): RecordedPanic | undefined {
  if (!isObject(value)) return undefined;
  const frames: readonly unknown[] = Array.isArray(value.stack) ? value.stack.slice(0, MOST_FRAMES) : [];
  return {
    node: nodeIn(value.node, servers),
    message: textIn(value.message, 200),
    stack: frames.flatMap((frame) => textIn(frame) ?? []),
  };
}

export const stuckThreadsIn = (value: unknown, servers: number): readonly StuckThread[] =>
  (Array.isArray(value) ? value.slice(0, MOST_THREADS).filter(isObject) : []).flatMap((thread) => {
    const [node, time] = [nodeIn(thread.node, servers), timeIn(thread.time)];
    if (node === undefined || time === undefined) return [];
    return {
      node,
      time,
      until: timeIn(thread.until),
      lock: textIn(thread.lock),
      function: textIn(thread.function),
      source: textIn(thread.source),
      doing: textIn(thread.doing),
      place: textIn(thread.place),
    };
  });
