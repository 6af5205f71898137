/** The demonstrations that fit the pages and slides of a lecture. */
import { useEffect, useState } from 'react';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import type { Demo } from '../../../../course/lesson/course/demo.ts';
import { plainProse } from '../../../../course/lesson/lesson.ts';
import { loadDemos } from '../content/demo-library.ts';
import type { LoadedItem } from '../content/load-items.ts';
import { suggestDemos } from '../suggestions/suggest-demos.ts';

export interface DemoSuggestion {
  readonly demo: Demo;
  /** The id of the item that it follows. */
  readonly after: string;
}

/** Typing and drawing the first page come first. */
const DELAY_MS = 400;

function suggestionsFor(loaded: readonly LoadedItem[], demos: readonly Demo[]): readonly DemoSuggestion[] {
  const slides = loaded.filter(({ item }) => item.kind === 'page' || item.kind === 'slide');
  const pages = slides.map(({ step, prose, target: { page } }) => ({
    title: step.title,
    text: (page?.deck.pages[page.number - 1]!.text ?? '') || plainProse(prose),
  }));
  return suggestDemos(pages, demos).map(({ demo, after }) => ({ demo, after: slides[after]!.item.id }));
}

export const hasDemo = (items: readonly LectureItem[], { id }: Demo): boolean =>
  items.some(({ kind, target }) => kind === 'demo' && target === id);

/** It includes those that were accepted, so that no weaker ones move up. */
export function useSuggestions(
  loaded: readonly LoadedItem[],
  items: readonly LectureItem[],
): readonly DemoSuggestion[] {
  const [suggestions, setSuggestions] = useState<readonly DemoSuggestion[]>([]);
  useEffect(() => {
    let isCurrent = true;
    const timer = setTimeout(
      () =>
        void loadDemos().then(
          (demos) => isCurrent && setSuggestions(suggestionsFor(loaded, demos)),
          // The Add dialog says why there are none.
          () => undefined,
        ),
      DELAY_MS,
    );
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [loaded]);
  return suggestions.filter(({ after }) => items.some(({ id }) => id === after));
}
