/** What a property of an exercise reports. */
import type { Violation } from '../../../engine/property.ts';

export type ExerciseFinding = Required<Pick<Violation, 'says' | 'subjects'>>;

export const finding = (subjects: readonly string[], says: string): ExerciseFinding => ({ subjects, says });
