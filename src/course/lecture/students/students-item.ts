/** An item as students get it. */
import { itemFields, sharedFields } from '../fields.ts';
import { canAsk, type Lecture, type LectureItem, newItem } from '../lecture.ts';
import { splitNotes } from '../private-notes.ts';
import { questionBlocksIn, withoutQuestions } from '../question-blocks.ts';
import { sentencesIn, shownWords, withSentence } from '../rewording.ts';
import { readSlideText } from '../slide-text.ts';

/** A question with an error is not asked, and neither is one below a passage. */
function shownText({ kind, text: written }: LectureItem, lecture: Lecture): string {
  const { text } = splitNotes(written);
  const blocks = questionBlocksIn(text);
  const asked = canAsk(kind) && blocks.length > 0 ? readSlideText(text, lecture, true).questions : [];
  return withoutQuestions(
    text,
    blocks.filter(({ start }) => asked.every(({ line }) => line !== start + 1)),
  );
}

/** `places` are the stops that a passage shows, if they are known. */
export function studentsItem(item: LectureItem, lecture: Lecture, places?: readonly string[]): LectureItem {
  const reworded = [...sentencesIn(item.reworded)]
    .filter(([place]) => places?.includes(place) ?? true)
    .reduce<string | undefined>(
      (all, [place, sentence]) => withSentence(all, place, shownWords(sentence).trim() || undefined),
      undefined,
    );
  const text = shownText(item, lecture);
  return { ...newItem('slide'), ...sharedFields(itemFields, item), reworded, text };
}
