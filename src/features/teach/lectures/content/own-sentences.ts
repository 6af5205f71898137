/** The sentences of a passage, as the lecturer reads and changes them. */
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import type { PassageStop } from '../../../../course/lesson/passage-stops.ts';
import { sentencesIn, withSentence } from '../../../../course/lecture/rewording.ts';
import { inlineMarkdown } from '../../../../course/lesson/files/inline-markdown.ts';
import { type Inline, type Lesson, textsIn } from '../../../../course/lesson/lesson.ts';

/** A stop without a headline projects its text, of which this is the first paragraph. */
export function originalSentence({ steps }: Lesson, stop: PassageStop): readonly Inline[] {
  const { headlines, blocks } = steps[stop.step]!;
  const headline = headlines?.[stop.stopNumber] ?? [];
  const texts = blocks
    .slice(...stop.blocks)
    .flatMap((block) => (block.kind === 'prose' ? textsIn(block.prose) : []));
  return headline.length > 0 ? headline : (texts[0] ?? []);
}

/** In Markdown. */
export const shownSentence = ({ reworded }: LectureItem, lesson: Lesson, stop: PassageStop): string =>
  sentencesIn(reworded).get(stop.place) ?? inlineMarkdown(originalSentence(lesson, stop));

/** The item's `reworded` with this sentence, which is left out if it is the original. */
export const rewordedWith = (
  { reworded }: LectureItem,
  lesson: Lesson,
  stop: PassageStop,
  sentence: string | undefined,
): LectureItem['reworded'] =>
  withSentence(
    reworded,
    stop.place,
    sentence === inlineMarkdown(originalSentence(lesson, stop)) ? undefined : sentence,
  );
