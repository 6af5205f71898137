/** Takes out of a handout what would answer its questions. */
import { type HandoutEntry, hasAnswer, isQuestion, type Section } from './section.ts';

const isAsked = (entry: HandoutEntry): boolean => isQuestion(entry) || entry.isSetup === true;

const endOfFirstQuestion = ({ entries }: Section): number =>
  entries.findIndex(hasAnswer) + 1 || entries.length;

/** A section up to its first question, and then each further question with its figure and setup. */
export function untilAnswered(section: Section): Section {
  const end = endOfFirstQuestion(section);
  return { ...section, entries: section.entries.filter((entry, i) => i < end || isAsked(entry)) };
}

/** The questions of a section, with what that left out. */
export const fromFirstQuestion = (section: Section): readonly HandoutEntry[] =>
  section.entries.slice(endOfFirstQuestion(section) - 1).filter(({ isSetup }) => !isSetup);

/**
 * A lesson builds on each answer, so after its first question or challenge only the further ones are left, with their setup.
 * Notes and key points go too, since they anticipate or sum up.
 */
export function withoutAnswers(sections: readonly Section[]): readonly Section[] {
  const asked = new Set<string | undefined>();
  return sections.flatMap((section) => {
    const { lesson, standsAlone } = section;
    const followsQuestion = lesson !== undefined && !standsAlone && asked.has(lesson);
    const solved = section.entries.findIndex(({ solves }) => solves);
    const entries = section.entries.filter((entry, i) =>
      followsQuestion || (solved >= 0 && i >= solved) ? isAsked(entry) : entry.kind !== 'note',
    );
    if (solved >= 0 || entries.some(hasAnswer)) asked.add(lesson);
    return followsQuestion && entries.length === 0
      ? []
      : untilAnswered({ ...section, entries, solution: undefined });
  });
}
