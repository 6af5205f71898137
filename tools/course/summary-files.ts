/** Finds the notes for the protocols' summary pages. */
import { filesAt } from '../inputs/hash.ts';

export const summaryFiles = (): readonly string[] =>
  filesAt('src/protocols').filter((file) => file.endsWith('summary.yaml'));
