/** Follows fenced code through a text line by line, so that markers inside it are left alone. */
import { plainSpaces } from './typography.ts';

export interface OpenFence {
  readonly marker: string;
  /** What follows the opening marker. */
  readonly info: string;
}

/** The fence that is open after `line`, given the one that was open before it. */
export function fenceAfter(open: OpenFence | undefined, line: string): OpenFence | undefined {
  const [, marker, info = ''] =
    /^(?:[-*+] +|\d+[.)] +)?(`{3,}(?!.*`)|~{3,})\s*(.*)/.exec(plainSpaces(line).trim()) ?? [];
  if (marker === undefined) return open;
  if (!open) return { marker, info };
  return marker.startsWith(open.marker) && info === '' ? undefined : open;
}
