/** How the page and the command line speak of skipped tests. */
import { plural } from '../../../engine/words.ts';

/** `1 test was skipped`. */
export const skippedInWords = (count: number): string =>
  `${plural(count, 'test')} ${count === 1 ? 'was' : 'were'} skipped`;
