/** Finds steps in the course and in the user's own lessons, by search or by browsing. */
import {
  type ReactElement,
  type ReactNode,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { plural } from '../../../engine/words.ts';
import { LoadFailureNotice, Loading } from '../../../views/ui/lazy.tsx';
import type { SearchItem } from '../../search/documents.ts';
import { bestMatch, findSteps, loadStepIndex, type StepGroup } from './content/step-search.ts';
import { useAsync } from '../../../app/shell/useAsync.ts';

interface StepFinderProps {
  /** The buttons for a step, or for all steps of a lesson. */
  readonly actions: (found: SearchItem, steps: readonly SearchItem[]) => ReactNode;
  readonly label?: string;
  /** Further results, above the lessons. */
  readonly above?: (query: string, groups: readonly StepGroup[]) => ReactNode;
  /** Called on Enter in the search field, with the best match. */
  readonly onSubmit?: (found: SearchItem) => void;
}

export function StepFinder({
  actions,
  label = 'Search steps',
  above,
  onSubmit,
}: StepFinderProps): ReactElement {
  const { value: index, error } = useAsync(loadStepIndex);
  const [typed, setTyped] = useState('');
  const [expanded, setExpanded] = useState<string>();
  const query = useDeferredValue(typed).trim();
  const groups = useMemo(() => index && findSteps(index, query), [index, query]);
  const input = useRef<HTMLInputElement>(null);
  // A dialog focuses its Close button when it opens, which is after this effect.
  useEffect(() => queueMicrotask(() => input.current?.focus()), []);
  // Enter may be pressed before the index has loaded or the list has caught up with the typing.
  const submit = async (): Promise<void> => {
    if (!onSubmit || typed.trim() === '') return;
    const best = bestMatch(index ?? (await loadStepIndex()), typed.trim());
    if (best && input.current) onSubmit(best);
  };
  return (
    <div className="lecture-form">
      <label>
        {label}
        <input
          ref={input}
          value={typed}
          placeholder="view change, split vote, …"
          onChange={({ target }) => setTyped(target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
            event.preventDefault();
            // The list reports an index that cannot be loaded.
            submit().catch(() => undefined);
          }}
        />
      </label>
      <p role="status" className="mute">
        {groups && (query !== '' || !above) && (
          // Over other results, it would seem to count those.
          <span className={above && groups.length > 0 ? 'visually-hidden' : undefined}>
            {plural(groups.length, 'lesson')}
          </span>
        )}
        {index?.broken.map((title) => `. Your lesson “${title}” is left out because it has errors`)}
      </p>
      <div className="lecture-finder">
        {above?.(query, groups ?? [])}
        {error !== undefined ? <LoadFailureNotice /> : !groups && <Loading />}
        {groups?.map(({ lesson, steps, matches }) => (
          <section key={lesson.lesson}>
            <div className="lecture-found">
              <button
                type="button"
                aria-expanded={expanded === lesson.lesson}
                onClick={() => setExpanded(expanded === lesson.lesson ? undefined : lesson.lesson)}
              >
                <b>{lesson.title}</b>
                <small>
                  {lesson.context} · {expanded === lesson.lesson ? 'Hide' : 'Show'}{' '}
                  {plural(steps.length, 'step')}
                </small>
              </button>
              {actions(lesson, steps)}
            </div>
            <ul>
              {(expanded === lesson.lesson ? steps : matches).map((step) => (
                <li key={step.step} className="lecture-found" data-step={`${step.lesson}/${step.step}`}>
                  <p>
                    {`${steps.indexOf(step) + 1}. ${step.isOptional ? 'Go deeper: ' : ''}${step.title}`}
                    <small>{step.excerpt}</small>
                  </p>
                  {actions(step, [step])}
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </div>
  );
}
