/** Text helpers for Tangaroa's narration. */
import type { Entry } from './state.ts';

/** An entry's label. */
export const entryLabel = ({ command, noop }: Entry): string => (noop ? 'nothing' : command);
