/** Finds a passage among the demonstrations, the course and the user's own lessons. It stays open, so that several can be added. */
import { type ReactElement, useState } from 'react';
import type { Demo } from '../../../../course/lesson/course/demo.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { LoadFailureNotice } from '../../../../views/ui/lazy.tsx';
import type { SearchItem } from '../../../search/documents.ts';
import { useAsync } from '../../../../app/shell/useAsync.ts';
import { demoItem, loadDemos } from '../content/demo-library.ts';
import type { StepGroup } from '../content/step-search.ts';
import { DemoCard } from '../DemoCard.tsx';
import { StepFinder } from '../StepFinder.tsx';
import { phraseOf } from '../suggestions/slides.ts';
import { AddPart } from './AddPart.tsx';
import { accept, SuggestedDemos, type SuggestionsProps } from './SuggestedDemos.tsx';
import { hasDemo } from './useSuggestions.ts';
import { type Lecture, type LectureItem, newItem } from '../../../../course/lecture/lecture.ts';
import { isOwn } from '../../../../course/lesson/ids/id.ts';
import { ownLesson } from '../../../../app/own-lessons/own-lessons.ts';

/** A lesson is added without its optional steps. One step's title is copied, so that it can still be named if it disappears. */
function stepsItem(found: readonly SearchItem[]): LectureItem {
  const [{ lesson, step, title }] = found as [SearchItem];
  const last = found.findLast(({ isOptional }) => !isOptional)?.step ?? step;
  return { ...newItem('step', `${lesson}/${step}`), ...(last === step ? { title } : { to: last }) };
}

/** The text of the step's lesson, if it is the user's own. */
async function lessonsFor({ lesson }: SearchItem): Promise<Lecture['lessons'] | undefined> {
  const own = isOwn(lesson!) ? await ownLesson(lesson!) : undefined;
  return own && { [lesson!]: own.markdown };
}

/** A demonstration is also found through this many of the best lessons. */
const BEST_LESSONS = 2;

function demosFor(demos: readonly Demo[], query: string, groups: readonly StepGroup[]): readonly Demo[] {
  const words = phraseOf(query).trim().split(' ');
  const named = demos.filter(({ lesson, topic, names }) =>
    words.every((word) => phraseOf([lesson.title, topic, ...names].join(' ')).includes(` ${word}`)),
  );
  const related = groups
    .slice(0, BEST_LESSONS)
    .flatMap(({ lesson }) => demos.filter(({ source }) => source === lesson.lesson));
  return [...new Set([...named, ...related])];
}

export function AddDialog({
  onClose,
  ...props
}: SuggestionsProps & { readonly onClose: () => void }): ReactElement {
  const { suggestions, items, actions } = props;
  const { value: demos = [], error } = useAsync(loadDemos);
  const [earlierMessage] = useState(actions.message);
  const place = actions.selected ? `, to add after item ${actions.index + 1}` : '';
  const add = async (steps: readonly SearchItem[]): Promise<void> =>
    actions.add([stepsItem(steps)], await lessonsFor(steps[0]!));
  return (
    <Dialog title="Add a demonstration or a lesson" onClose={onClose} wide>
      <StepFinder
        label="Search demonstrations and lessons"
        above={(query, groups) => {
          const found = query === '' ? demos : demosFor(demos, query, groups);
          return (
            <div className="builder-demos">
              {error !== undefined && <LoadFailureNotice />}
              {query === '' && <SuggestedDemos {...props} />}
              {found.length > 0 && <h2 className="label">{`Demonstrations${place}`}</h2>}
              <ul className="demo-cards">
                {found.map((demo) => (
                  <DemoCard key={demo.id} demo={demo}>
                    <Button onClick={() => actions.add([demoItem(demo)])}>
                      {hasDemo(items, demo) ? 'Add again' : 'Add'}
                    </Button>
                    <AddPart demo={demo} onAdd={(item) => actions.add([item])} />
                  </DemoCard>
                ))}
              </ul>
              {groups.length > 0 && <h2 className="label">{`Lessons and their steps${place}`}</h2>}
            </div>
          );
        }}
        actions={(found, steps) => {
          const isAdded = items.some(({ target }) => target === `${found.lesson!}/${found.step ?? ''}`);
          const label = isAdded ? 'Add again' : 'Add';
          return (
            <Button aria-label={`${label}: ${found.title}`} onClick={() => void add(steps)}>
              {label}
            </Button>
          );
        }}
      />
      <div className="dialog-buttons flow">
        <p role="status">{actions.message === earlierMessage ? '' : actions.message}</p>
        {suggestions.length > 1 && (
          <Button
            aria-disabled={suggestions.every(({ demo }) => hasDemo(items, demo))}
            onClick={() => accept(props)}
          >
            Add all suggested
          </Button>
        )}
        <Button variant="primary" onClick={onClose}>
          Done
        </Button>
      </div>
    </Dialog>
  );
}
