/** The layout of a student's messages is unknown, so a test looks for a value anywhere in them. */
import { sameContent } from '../../../../engine/fingerprint.ts';
import type { Message } from '../../../../engine/world.ts';

const contains = (whole: unknown, value: unknown): boolean =>
  sameContent(whole, value) ||
  (typeof whole === 'object' && whole !== null && Object.values(whole).some((part) => contains(part, value)));

export const carries = ({ body }: Message, value: unknown): boolean => contains(body, value);
