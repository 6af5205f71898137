/** The variants of a handout, and their addresses for a lesson. */
import { type Route, writeRoute } from '../../../playback/links/route.ts';

/** What it holds: the questions alone, also their answers, or also the speaker notes. */
export type HandoutVariant = 'questions' | 'answers' | 'notes';

export const VARIANT_NAMES: Readonly<Record<HandoutVariant, string>> = {
  questions: 'Handout',
  answers: 'Handout with answers',
  notes: 'Lecturer’s copy',
};

export const variantOf = ({ notes, withheld }: Extract<Route, { page: 'handout' }>): HandoutVariant =>
  withheld ? 'questions' : notes ? 'notes' : 'answers';

/** A lecturer's handout opens without the answers, so that printing it at once is safe. */
export const handoutAddress = (lesson: string, variant: HandoutVariant = 'questions'): string =>
  writeRoute({
    page: 'handout',
    lesson,
    notes: variant === 'notes',
    seen: false,
    withheld: variant === 'questions',
  });
