/** The drawing of a theater customer. */
import type { CSSProperties, ReactElement } from 'react';
import type { Mood } from './display.ts';

interface Look {
  /** Hair behind the head, and before it. */
  readonly back?: string;
  readonly front: string;
  readonly hair: string;
  readonly skin: number;
  /** The hue of the shirt. */
  readonly shirt: number;
}

const SHORT = 'M-18-33C-23-58-4-60 5-56 18-58 23-45 18-33 14-42 8-45-2-45-10-45-15-42-18-33Z';
const PARTED = 'M-18-33C-21-56 16-60 18-33 10-37 2-42-3-49-7-42-13-37-18-33Z';
const LONG = 'M-23 3C-32-26-25-60 0-60S32-26 23 3Q12 9 10-8H-10Q-12 9-23 3Z';
const BUN = 'M-8-60a8 7 0 1 1 16 0 8 7 0 1 1-16 0Z';
const CURLS =
  'M-18-34C-28-38-24-50-17-50-18-60-6-63-1-58 5-64 17-60 16-51 25-49 27-38 18-34 15-41 8-44 0-44-8-44-15-41-18-34Z';

const LOOKS: readonly Look[] = [
  { back: LONG, front: PARTED, hair: 'dark', skin: 2, shirt: 2 },
  { front: SHORT, hair: 'fair', skin: 0, shirt: 4 },
  { back: BUN, front: PARTED, hair: 'red', skin: 1, shirt: 5 },
  { front: CURLS, hair: 'dark', skin: 3, shirt: 3 },
  { back: BUN, front: PARTED, hair: 'grey', skin: 0, shirt: 5 },
  { front: CURLS, hair: 'dark', skin: 2, shirt: 3 },
  { front: SHORT, hair: 'dark', skin: 1, shirt: 8 },
  { back: LONG, front: PARTED, hair: 'red', skin: 0, shirt: 6 },
  { front: SHORT, hair: 'dark', skin: 3, shirt: 7 },
];

export const shirtOf = (look: number): string => `var(--epoch-${LOOKS[look % LOOKS.length]!.shirt}-ink)`;

const FACES: Readonly<Record<Mood, { readonly mouth: string; readonly brows: string }>> = {
  calm: { mouth: 'M-4-22h8', brows: 'M-11-42q4-2 7 0M11-42q-4-2-7 0' },
  happy: { mouth: 'M-6-24q6 6 12 0', brows: 'M-11-43q4-3 7-1M11-43q-4-3-7-1' },
  sad: { mouth: 'M-5-21q5-5 10 0', brows: 'M-11-41l7-3M11-41l-7-3' },
  angry: { mouth: 'M-6-20q6-5 12 0', brows: 'M-12-44l9 4M12-44l-9 4' },
};

/** The SVG view box. */
const BOX = '-50 -72 100 100';

/** Head and shoulders. `side` is the raised arm, or 0 for none. */
export function Person({
  look,
  mood,
  up,
  side,
}: {
  readonly look: number;
  readonly mood: Mood;
  readonly up: boolean;
  readonly side: -1 | 0 | 1;
}): ReactElement {
  const { back, front, hair, skin } = LOOKS[look % LOOKS.length]!;
  const { mouth, brows } = FACES[mood];
  const style = { '--skin': `var(--face-skin-${skin})`, '--shirt': shirtOf(look) } as CSSProperties;
  return (
    <svg className="ticket-office-art" viewBox={BOX} style={style} aria-hidden="true">
      {back !== undefined && <path className={`ticket-office-hair ticket-office-${hair}`} d={back} />}
      {side !== 0 && (
        <g transform={`scale(${side} 1)`}>
          <path className="ticket-office-sleeve" d="M28 14C40 0 38-34 31-62" />
          <circle className="ticket-office-skin" cx="30" cy="-68" r="6" />
        </g>
      )}
      <path className="ticket-office-shirt" d="M-39 30C-39 2-25-7-9-9H9C25-7 39 2 39 30Z" />
      <path className="ticket-office-skin" d="M-7-20V-6Q0 0 7-6V-20Z" />
      <ellipse className="ticket-office-skin" cx="0" cy="-33" rx="17" ry="20" />
      <path className={`ticket-office-hair ticket-office-${hair}`} d={front} />
      {up ? (
        <>
          <circle className="ticket-office-eye" cx="-6.5" cy="-34" r="2.2" />
          <circle className="ticket-office-eye" cx="6.5" cy="-34" r="2.2" />
        </>
      ) : (
        <path className="ticket-office-line" d="M-10-34q3 3 6 0M4-34q3 3 6 0" />
      )}
      <path className="ticket-office-line" d={`${brows}${mouth}`} />
    </svg>
  );
}
