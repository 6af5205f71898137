/** The lab's default panel: the latest key events as sentences, each of which leads to its moment. */
import { type ReactElement, useEffect, useRef } from 'react';
import type { Player } from '../../player/player.ts';
import { usePlayer } from '../workbench/hooks.ts';
import { announcementOf } from './event-list.ts';
import { useEventList } from './useEventList.ts';

/** The sentences shown at once. Choosing the first reveals earlier ones. */
const SHOWN = 8;

export interface WhatHappenedProps {
  readonly player: Player;
  /** The last moment of the scenario's script. */
  readonly start: number;
  /** Shown until something happens. */
  readonly placeholder: string;
  /** Shows the numbers that the space-time diagram uses. */
  readonly isNumbered: boolean;
}

export function WhatHappened({ player, start, placeholder, isNumbered }: WhatHappenedProps): ReactElement {
  const { listed, current } = useEventList(player, start);
  const { playing } = usePlayer(player, Infinity);
  const list = useRef<HTMLOListElement>(null);
  const here = listed[current];
  useEffect(() => {
    const item = list.current?.querySelector<HTMLElement>('[aria-current]');
    // Only the list moves, not the page.
    if (item && list.current) list.current.scrollTop = item.offsetTop - list.current.clientHeight / 2;
  }, [here?.index]);
  const first = Math.max(0, Math.min(listed.length - SHOWN, current - 2));
  return (
    <>
      {listed.length === 0 ? (
        <p className="happened-none">{placeholder}</p>
      ) : (
        <ol ref={list} className="happened">
          {listed.slice(first, first + SHOWN).map(({ index, number, kind, text }, i) => (
            // By position, so that a sentence keeps the focus when the next request replaces it.
            <li key={first + i}>
              <button
                type="button"
                className={first + i > current ? 'listed-event listed-event-later' : 'listed-event'}
                data-kind={kind}
                aria-current={first + i === current ? 'step' : undefined}
                onClick={() => player.seekIndex(index)}
              >
                {isNumbered && <b>{number}</b>}
                {text}
              </button>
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
