/** Whether a lecture is ahead of its plan or behind it. */

/** A lecture's progress relative to its plan. */
export interface Pace {
  /** When this step should begin and end, s from the start. */
  readonly from: number;
  readonly to: number;
  /** Seconds behind the plan: negative if ahead, 0 within the step's interval. */
  readonly behind: number;
}

/** The pace at a step, given the elapsed seconds. */
export function paceAt(plan: readonly number[], step: number, seconds: number): Pace {
  const from = plan.slice(0, step).reduce((sum, n) => sum + n, 0);
  const to = from + (plan[step] ?? 0);
  return { from, to, behind: seconds > to ? seconds - to : seconds < from ? seconds - from : 0 };
}

/** `4:05`, `1:02:10`; whole seconds. */
export function clockText(seconds: number): string {
  const whole = Math.floor(Math.abs(seconds));
  const [h, m, s] = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60, whole % 60];
  const two = (n: number): string => String(n).padStart(2, '0');
  return h > 0 ? `${h}:${two(m)}:${two(s)}` : `${m}:${two(s)}`;
}
