/** The items in order. They are reordered by dragging, or with Alt and the arrow keys. */
import { type KeyboardEvent, type ReactElement, useEffect, useRef, useState } from 'react';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { namedRanges } from '../../../../course/lecture/passage.ts';
import { clockText } from '../../../../app/presentation/pace.ts';
import { KIND_LABELS, type LoadedItem, usualSeconds, wholeTitleOf } from '../content/load-items.ts';
import { Thumbnail } from '../Thumbnail.tsx';
import type { ItemActions } from './useItemActions.ts';
import { hasDemo, type DemoSuggestion } from './useSuggestions.ts';

interface ItemListProps {
  readonly items: readonly LectureItem[];
  readonly loaded: ReadonlyMap<string, LoadedItem>;
  readonly suggestions: readonly DemoSuggestion[];
  readonly actions: ItemActions;
}

/** A part of a demonstration says which. */
function kindOf({ item, error, target: { passage, protocol } }: LoadedItem): string {
  if (!passage || error !== undefined) return KIND_LABELS[item.kind];
  if ((item.from ?? item.to) === undefined) return passage.demo ? KIND_LABELS.demo : protocol.title;
  const [first, last] = passage.range;
  const [name] =
    namedRanges(passage.lesson, passage.stops).find(([, range]) => range.join() === passage.range.join()) ??
    [];
  if (name === 'Everything') return 'Lesson';
  return name ?? (first === last ? `Stop ${first + 1}` : `Stops ${first + 1} to ${last + 1}`);
}

/** For when the focused control is about to disappear. */
export const focusSelectedItem = (): void =>
  document.querySelector<HTMLElement>('.builder-item[aria-current]')?.focus({ preventScroll: true });

export function ItemList({ items, loaded, suggestions, actions }: ItemListProps): ReactElement {
  const { index, selected, select, move, remove, message } = actions;
  const list = useRef<HTMLOListElement>(null);
  const [drag, setDrag] = useState<{ readonly id: string; readonly from: number; readonly to: number }>();
  useEffect(() => {
    list.current?.children[index]?.scrollIntoView({ block: 'nearest' });
  }, [index]);

  function onKeyDown(event: KeyboardEvent): void {
    const to = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: items.length - 1 }[event.key];
    if (event.key === 'Delete' || event.key === 'Backspace') remove();
    else if (to === undefined) return;
    else if (event.altKey) move(selected!.id, to);
    else select(to);
    event.preventDefault();
    list.current?.querySelector<HTMLElement>('.builder-item[aria-current]')?.focus();
  }

  return (
    <section className="builder-list" aria-label="Items">
      <p className="mute" id="builder-help">
        {items.length === 0
          ? 'This lecture is empty. Start with your own slides, or add a demonstration.'
          : 'To reorder, drag an item or press Alt with ↑ or ↓.'}
      </p>
      <ol ref={list}>
        {items.map(({ id, seconds }, i) => {
          const item = loaded.get(id);
          return (
            <li
              key={id}
              data-drop={drag?.to === i && drag.from !== i ? (i < drag.from ? 'before' : 'after') : undefined}
            >
              {/* Firefox cannot drag a button element. */}
              <div
                role="button"
                className="builder-item"
                draggable
                tabIndex={i === index ? 0 : -1}
                aria-current={i === index || undefined}
                aria-describedby="builder-help"
                onClick={() => {
                  select(i);
                  // On a narrow screen the form is below the list.
                  document.querySelector('.builder-form')?.scrollIntoView({ block: 'nearest' });
                }}
                onKeyDown={onKeyDown}
                onDragStart={({ dataTransfer }) => {
                  dataTransfer.setData('application/x-parley-item', id);
                  setDrag({ id, from: i, to: i });
                }}
                onDragOver={(event) => {
                  if (!drag) return;
                  event.preventDefault();
                  if (drag.to !== i) setDrag({ ...drag, to: i });
                }}
                onDrop={() => drag && move(drag.id, i)}
                onDragEnd={() => setDrag(undefined)}
              >
                <span className="overview-number">{i + 1}</span>
                <Thumbnail of={item} width={112} />
                {item ? (
                  <p>
                    <b dir="auto">{wholeTitleOf(item)}</b>
                    <small>
                      {kindOf(item)} · {clockText(seconds ?? usualSeconds(item))}
                      {item.questions.length > 0 && ' · Question'}
                      {item.item.edited === undefined
                        ? item.item.reworded !== undefined && ' · Reworded'
                        : ' · Edited'}
                      {item.item.notes !== '' && ' · Notes'}
                      {suggestions.some(({ after, demo }) => after === id && !hasDemo(items, demo)) && (
                        <span className="builder-suggested"> · Suggestion</span>
                      )}
                      {(item.error !== undefined || item.warnings.length > 0) && (
                        <strong className="bad"> · Needs attention</strong>
                      )}
                    </small>
                  </p>
                ) : (
                  'Loading…'
                )}
              </div>
            </li>
          );
        })}
      </ol>
      <p role="status">{message}</p>
    </section>
  );
}
