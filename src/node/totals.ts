/** The line with which `parley check` ends each thing that it checks, and the count of those lines. */
import type { Lesson } from '../course/lesson/lesson.ts';
import { printable } from './printable.ts';

/** `partial`: no test of an exercise failed, but some were skipped. */
type CheckResult = 'ok' | 'partial' | 'failed' | 'invalid' | 'unreadable';

/** Accumulated over all files. */
export interface Totals {
  readonly results: CheckResult[];
  readonly lessons: Lesson[];
  /** Only stops that have events count. */
  readonly eventsPerStop: number[];
}

export function printResult({ results }: Totals, result: CheckResult, subject: string): void {
  results.push(result);
  console.log(printable(`${result}  ${subject}`));
}

export function totalInWords({ results }: Totals): string {
  const count = (result: CheckResult): number => results.filter((one) => one === result).length;
  const [passed, partial] = [count('ok'), count('partial')];
  return `${passed} passed, ${partial > 0 ? `${partial} had tests skipped, ` : ''}${results.length - passed - partial} failed`;
}
