/** The flags of `parley check` that say how an exercise is tested. */
import type { BuildExercise } from '../logic/exercise.ts';
import { type Arguments, UsageError } from '../../../node/command.ts';
import type { Job } from './result.ts';

export const DEFAULT_SECONDS = 180;

export type Settings = Omit<Job, 'source'>;

export function wholeNumber(args: Arguments, option: string, fallback: number): number {
  const number = Number(args.last(option) ?? fallback);
  if (!Number.isInteger(number) || number < 1 || number > 100_000)
    throw new UsageError(`--${option} must be a whole number from 1 to 100000, not ${args.last(option)}`);
  return number;
}

export function settingsOf({ id, stages }: BuildExercise, args: Arguments): Settings {
  const wanted = args.last('stage')?.toLowerCase() ?? String(stages.length);
  const last = stages.findIndex((stage, i) => [String(i + 1), stage.id].includes(wanted)) + 1;
  if (last === 0)
    throw new UsageError(
      `${id} has no stage "${wanted}"; its stages are ${stages.map((stage, i) => `${i + 1} (${stage.id})`).join(', ')}`,
    );
  return {
    exercise: id,
    stages: last,
    seed: wholeNumber(args, 'seed', 1),
    seconds: wholeNumber(args, 'seconds', DEFAULT_SECONDS),
  };
}
