/** Offers the suggested demonstrations: all at once above the builder, and each on a card. */
import type { ReactElement } from 'react';
import { createStore, useStore } from 'zustand';
import { plural } from '../../../../engine/words.ts';
import { isFromLesson, type LectureItem } from '../../../../course/lecture/lecture.ts';
import { hasChallenge } from '../../../../course/lesson/course/demo.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { demoItem } from '../content/demo-library.ts';
import { DemoCard } from '../DemoCard.tsx';
import { AddPart } from './AddPart.tsx';
import type { ItemActions } from './useItemActions.ts';
import { hasDemo, type DemoSuggestion } from './useSuggestions.ts';

export interface SuggestionsProps {
  readonly suggestions: readonly DemoSuggestion[];
  readonly items: readonly LectureItem[];
  readonly actions: ItemActions;
}

/** Inserts those that the lecture lacks, as one edit. */
export function accept({ suggestions, items, actions }: SuggestionsProps): void {
  const open = suggestions.filter(({ demo }) => !hasDemo(items, demo));
  if (open.length > 0) actions.addAfter(open.map(({ demo, after }) => [after, demoItem(demo)]));
}

/** The lectures whose notice has been dismissed since the page was loaded. */
const dismissed = createStore<Readonly<Record<string, true>>>(() => ({}));

/** The notice goes once the lecturer has begun to choose demonstrations. */
export function useIsSuggesting(lectureKey: string, { suggestions, items }: SuggestionsProps): boolean {
  const isDismissed = useStore(dismissed, (all) => lectureKey in all);
  return !isDismissed && suggestions.length > 0 && !items.some(({ kind }) => kind === 'demo');
}

export function SuggestionsNotice(
  props: SuggestionsProps & { readonly lectureKey: string; readonly onReview: () => void },
): ReactElement {
  const { suggestions, lectureKey, onReview } = props;
  const minutes = suggestions.reduce((sum, { demo }) => sum + demo.lesson.minutes, 0);
  const addAll = (): void => {
    accept(props);
    document.querySelector<HTMLElement>('.builder-item[aria-current]')?.focus();
  };
  return (
    <Notice onDismiss={() => dismissed.setState({ [lectureKey]: true })}>
      <div className="flow">
        <b>
          {plural(suggestions.length, 'demonstration')} for your slides, {minutes} minutes in all
        </b>
        <Button variant="primary" onClick={addAll}>
          Add all
        </Button>
        <Button onClick={onReview}>Review</Button>
      </div>
    </Notice>
  );
}

export function SuggestedDemos({ suggestions, items, actions }: SuggestionsProps): ReactElement | null {
  if (suggestions.length === 0) return null;
  return (
    <section className="builder-suggestions" aria-label="Suggested demonstrations">
      <h2 className="label">Suggested</h2>
      <ul className="demo-cards">
        {suggestions.map(({ demo, after }) => {
          const follows = items.findIndex(({ id }) => id === after);
          const answer = hasChallenge(demo)
            ? items.findIndex(({ kind }, i) => i > follows && !isFromLesson(kind))
            : -1;
          const at = answer < 0 ? follows : answer;
          const isAdded = hasDemo(items, demo);
          return (
            <DemoCard key={demo.id} demo={demo}>
              <Button
                aria-disabled={isAdded}
                onClick={() => accept({ suggestions: [{ demo, after }], items, actions })}
              >
                {isAdded ? 'Added' : 'Add'}
              </Button>
              {!isAdded && <AddPart demo={demo} onAdd={(item) => actions.addAfter([[after, item]])} />}
              <small className="mute">
                {answer < 0 ? 'after' : 'before'} {at + 1}: <bdi>{items[at]!.title}</bdi>
                {answer >= 0 && ', which gives the answer'}
              </small>
            </DemoCard>
          );
        })}
      </ul>
    </section>
  );
}
