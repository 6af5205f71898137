/** Parsing orders and taking their majority. */
import type { Tone, ValueDisplay } from '../../engine/view-model.ts';
import type { Options } from '../../engine/world.ts';

/** The default order, which all generals know in advance. */
export const RETREAT = 'RETREAT';

/** The orders that menus offer; any other word will do as well. */
export const ORDERS = ['ATTACK', 'RETREAT', 'EAT', 'NAP', 'HOLD', 'WAIT'] as const;

/** At most ten letters, so that an order fits on a message. */
const ORDER = /^[A-Z]{1,10}$/;

/** In a strategy table: send nothing. */
export const NOTHING = 'nothing';
/** In a strategy table: send the honest value. */
export const TRUTH = 'truth';

/** Parses an order, ignoring case; throws if it is invalid. */
export function readOrder(text: string): string {
  const word = text.trim().toUpperCase();
  if ([NOTHING, TRUTH].includes(word.toLowerCase()))
    throw new Error(`"${text.trim()}" is a reserved word and cannot be an order`);
  if (!ORDER.test(word)) throw new Error(`"${text.trim()}" is not an order: use one word of 1 to 10 letters`);
  return word;
}

/** Parses `ATTACK EAT` or `nothing`. */
export const readOrders = (text: string): readonly string[] =>
  text.trim().toLowerCase() === NOTHING
    ? []
    : text
        .trim()
        .split(/[\s,]+/)
        .map(readOrder);

/** Substitutes the default for a missing value (paper §3). */
export const orDefault = (said: string | null | undefined): string => said ?? RETREAT;

/** The value with more than half of the votes, if any. This is the attack search's hot path. */
export function majorityOf(votes: readonly string[]): string | undefined {
  // Boyer–Moore majority vote: only a majority value is certain to survive pairwise cancellation.
  let last = '';
  let lead = 0;
  for (const vote of votes) {
    if (lead === 0) last = vote;
    lead += vote === last ? 1 : -1;
  }
  let count = 0;
  for (const vote of votes) if (vote === last) count++;
  return count * 2 > votes.length ? last : undefined;
}

/** The value with the most votes; undefined in a tie. */
function pluralityOf(votes: readonly string[]): string | undefined {
  const [first, second] = countsOf(votes);
  return first && first[1] > (second?.[1] ?? 0) ? first[0] : undefined;
}

/** Selects strict majority or plurality according to the `majority` option. */
export const winnerBy = ({ majority }: Options): ((votes: readonly string[]) => string | undefined) =>
  majority === 'plurality' ? pluralityOf : majorityOf;

/** Vote counts, highest first; ties in order of first occurrence. */
export function countsOf(votes: readonly string[]): readonly (readonly [word: string, count: number])[] {
  const counts = new Map<string, number>();
  for (const vote of votes) counts.set(vote, (counts.get(vote) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]);
}

const TONES: Readonly<Record<string, Tone>> = {
  ATTACK: 'accent',
  EAT: 'violet',
  NAP: 'gold',
  RETREAT: 'plain',
};

/** An order with its tone. */
export const valueDisplay = (text: string): ValueDisplay => ({ text, tone: TONES[text] ?? 'gold' });
