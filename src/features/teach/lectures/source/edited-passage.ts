/** A passage in the lesson editor. Every change is an edit of its lecture's draft, and opening it changes nothing. */
import { createStore } from 'zustand/vanilla';
import { currentPlace } from '../../../../stored/editions/released-steps.ts';
import { withItemChanged, withItemsAt } from '../../../../course/lecture/edits.ts';
import { isFromLesson, type Lecture, type LectureItem } from '../../../../course/lecture/lecture.ts';
import { rangeOf, type StopRange } from '../../../../course/lecture/passage.ts';
import { sentencesIn, shownWords, withSentence } from '../../../../course/lecture/rewording.ts';
import { addIds } from '../../../../course/lesson/ids/add-ids.ts';
import { editionIn } from '../../../../course/lesson/ids/id.ts';
import type { Lesson } from '../../../../course/lesson/lesson.ts';
import { passageStopsOf } from '../../../../course/lesson/passage-stops.ts';
import type { EditedLesson } from '../../../editor/edited-lesson.ts';
import { originalText } from '../../../editor/lesson-to-edit.ts';
import { withHeadlinesReplaced } from '../../../editor/stop-lines.ts';
import { newId } from '../../../../app/own-lessons/own-lessons.ts';
import type { LectureDraft } from '../builder/draft.ts';
import { checkedText } from '../content/lesson-library.ts';
import { sourceId } from './open-source.ts';
import { originOf } from '../../../../stored/lectures/item-edition.ts';

/** A file may name a step by an id that has been redirected since, which the text of its lesson does not have. */
async function withPlayedTarget(item: LectureItem, { lessons }: Lecture): Promise<LectureItem> {
  const isAsNamed = item.edited !== undefined || editionIn(await originOf(item, lessons)) !== undefined;
  return isAsNamed ? item : { ...item, target: currentPlace(item) };
}

async function playedText(item: LectureItem, { lessons }: Lecture): Promise<string> {
  const origin = await originOf(item, lessons);
  const text = item.edited ?? (await originalText(origin)) ?? lessons[origin];
  if (text === undefined) throw new Error('This item’s lesson is missing. Remove the item, or add it again.');
  return text;
}

/**
 * The text that the editor starts from. It has every id, so that rewording changes none, and the item's reworded sentences.
 * `reworded` has those that found no place in it.
 */
async function openingText(
  item: LectureItem,
  lecture: Lecture,
): Promise<Pick<LectureItem, 'reworded'> & { readonly text: string }> {
  const played = (await playedText(item, lecture)).replace(/\r\n?/g, '\n');
  // A text with errors opens as it is.
  const lesson = await checkedText(played).catch(() => undefined);
  if (!lesson) return { text: played, reworded: item.reworded };
  const withIds = addIds(played, lesson);
  const { text, replaced } = withHeadlinesReplaced(
    await checkedText(withIds),
    withIds,
    // A headline cannot hold a private note.
    new Map(
      [...sentencesIn(item.reworded)].filter(([, sentence]) => shownWords(sentence) === sentence.trimEnd()),
    ),
  );
  return {
    text,
    reworded: replaced.reduce((left, place) => withSentence(left, place, undefined), item.reworded),
  };
}

interface EditedPassage extends EditedLesson {
  /** The stops that the item would show of this version of its text. */
  readonly shownStops: (lesson: Lesson) => StopRange;
}

/** Rejects with a message for the user. */
export async function openEditedPassage(draft: LectureDraft, id: string): Promise<EditedPassage> {
  const itemIn = ({ items }: Lecture): LectureItem | undefined => items.find((one) => one.id === id);
  const { lecture, status } = draft.store.getState();
  const opened = itemIn(lecture);
  if (!opened || !isFromLesson(opened.kind))
    throw new Error(`This lecture has no passage “${id.slice(0, 40)}”. Choose one in the builder.`);
  const played = await withPlayedTarget(opened, lecture);
  const opening = await openingText(played, lecture);
  const store: EditedLesson['store'] = createStore(() => ({
    id: sourceId(draft.key, id),
    text: opening.text,
    status,
  }));
  /** One Undo in the builder takes back a whole visit. */
  const visit = newId();
  let shown = opened.edited;

  /** Follows another tab, because the next key would otherwise overwrite its edit. */
  function follow({ lecture: now, status }: ReturnType<typeof draft.store.getState>): void {
    store.setState({ status });
    const item = itemIn(now);
    if (!item || item.edited === shown) return;
    shown = item.edited;
    void playedText(item, now).then((text) => shown === item.edited && store.setState({ text }), reportError);
  }

  return {
    store,
    saveNow: draft.saveNow,
    shownStops: (lesson) =>
      rangeOf(
        passageStopsOf(lesson),
        played,
        played.kind === 'step' ? played.target.split('/')[1] : undefined,
      ).range,
    edit(text) {
      if (text === store.getState().text) return;
      store.setState({ text });
      const isUntouched = text === opening.text;
      shown = isUntouched ? opened.edited : text;
      draft.edit(
        (old) => {
          // An edit wins over a removal in another tab.
          const item = itemIn(old) ?? opened;
          const [from, to] = isUntouched ? [opening, opened] : [opened, opening];
          const reworded = item.reworded === from.reworded ? to.reworded : item.reworded;
          const whole = itemIn(old) ? old : withItemsAt(old, old.items.length, [opened]);
          return withItemChanged(whole, id, {
            edited: shown,
            reworded,
            ...(played.target !== opened.target && { target: played.target }),
          });
        },
        visit,
        Infinity,
      );
    },
    watchPage() {
      const stops = [draft.store.subscribe(follow), draft.watch()];
      return () => {
        for (const stop of stops) stop();
      };
    },
  };
}
