import type { Tone } from '../../engine/view-model.ts';

const TONES: readonly Tone[] = ['violet', 'olive', 'accent', 'amber', 'teal'];

/** A value has one color on every replica and message. Consecutive digits or letters differ. */
export const toneOf = (value: string): Tone =>
  TONES[[...value].reduce((sum, character) => sum + character.codePointAt(0)!, 0) % TONES.length]!;
