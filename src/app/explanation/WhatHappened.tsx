/** The latest key events as sentences, each of which leads to its moment and to its reason. */
import { type ReactElement, useEffect, useRef } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { usePlayer } from '../workbench/hooks.ts';
import { askWhy } from '../workbench/shown-explanation.ts';
import { announcementOf } from './event-list.ts';
import { useEventList } from './useEventList.ts';
import './explanation.css';

/** The sentences shown at once. Choosing the first reveals earlier ones. */
const SHOWN = 8;

export interface WhatHappenedProps {
  readonly player: Player;
  /** The last moment of the scenario's script. */
  readonly start: number;
  /** Shown until something happens. */
  readonly placeholder: string;
  /** Never seeks, because in a task that would undo moves. */
  readonly isFixed?: boolean;
}

export function WhatHappened({ player, start, placeholder, isFixed }: WhatHappenedProps): ReactElement {
  const { listed: all, current } = useEventList(player, start);
  const listed = isFixed ? all.slice(0, current + 1) : all;
  const { playing, why } = usePlayer(player, Infinity);
  const list = useRef<HTMLOListElement>(null);
  const here = listed[current];
  useEffect(() => {
    const element = list.current;
    if (!element) return undefined;
    const reveal = (): void => {
      const item = element.querySelector<HTMLElement>('[aria-current]');
      // Only the list moves, not the page.
      if (item)
        element.scrollTop = item.offsetTop - Math.max(0, element.clientHeight - item.offsetHeight) / 2;
    };
    // The first call comes after the frame's layout, and so forces none. An explanation above the list causes another.
    const observer = new ResizeObserver(reveal);
    observer.observe(element);
    return () => observer.disconnect();
  }, [here?.index, current]);
  const askAbout = (index: number): void => {
    // Only what has happened has a reason.
    if (index > player.moment().index) player.seekIndex(index);
    askWhy(player, `event.${index}`);
  };
  const first = Math.max(0, Math.min(listed.length - SHOWN, current - 2));
  return (
    <>
      {listed.length === 0 ? (
        <p className="happened-none">{placeholder}</p>
      ) : (
        <ol ref={list} className="happened">
          {listed.slice(first, first + SHOWN).map(({ index, kind, text, hasReason }, i) => (
            // By position, so that a sentence keeps the focus when the next request replaces it.
            <li key={first + i} data-asked={why === `event.${index}` || undefined}>
              <button
                type="button"
                className={first + i > current ? 'listed-event listed-event-later' : 'listed-event'}
                data-kind={kind}
                aria-current={first + i === current ? 'step' : undefined}
                disabled={isFixed}
                onClick={() => player.seekIndex(index)}
              >
                {first + i > current && 'Later: '}
                {text}
              </button>
              {hasReason && (
                <button
                  type="button"
                  className="why"
                  aria-label={`Why? ${text}`}
                  onClick={() => askAbout(index)}
                >
                  Why?
                </button>
              )}
            </li>
          ))}
        </ol>
      )}
      <p className="visually-hidden" role="status" data-testid="headline">
        {playing ? announcementOf(listed.slice(0, current + 1)) : ''}
      </p>
    </>
  );
}
