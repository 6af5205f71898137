/** The value of `time=` in a heading. */
import { parseDuration } from '../../../engine/phrase.ts';

const CLOCK = /^(?:(\d{1,2}):)??(\d{1,3}):([0-5]\d)$/;
const amount = (units: string): string => String.raw`(?:(\d{1,6}(?:[.,]\d{1,6})?) ?(?:${units}) ?)?`;
const UNITS = new RegExp(
  `^(?=\\d)${amount('h|hrs?|hours?')}${amount('m|mins?|minutes?')}${amount('s|secs?|seconds?')}$`,
  'i',
);

/** Reads `90s`, `2min`, `1m30s` or `1:30` as ms. A bare number could be seconds or minutes, and is refused. */
export function parsePlannedTime(text: string): number | undefined {
  const [whole, ...parts] = CLOCK.exec(text) ?? UNITS.exec(text) ?? [];
  if (whole === undefined) return parseDuration(text);
  return Math.round(
    1000 *
      parts.reduce((sum, part: string | undefined) => sum * 60 + Number((part ?? '0').replace(',', '.')), 0),
  );
}
