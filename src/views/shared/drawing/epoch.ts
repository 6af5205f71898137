/** The colors of epochs (terms, ballots, views): eight hues in order, then again with a hatch. */
import type { CSSProperties } from 'react';
import type { EpochDisplay, NamedHue, Tone, ValueCell } from '../../../engine/view-model.ts';

/** How an epoch is colored: CSS values, and whether a hatch tells it from the epoch eight before. */
export interface Hue {
  readonly tint: string;
  readonly ink: string;
  readonly hatched: boolean;
}

const COLOURS = 8;

export const NEUTRAL: Hue = { tint: 'var(--panel)', ink: 'var(--mute)', hatched: false };

/** Their places in the palette. */
const NAMED: Readonly<Record<NamedHue, number>> = { violet: 2, amber: 3, teal: 4, olive: 6, indigo: 7 };

/** An epoch's hue; neutral for none, or for one before the first. */
export function hueOf(epoch: number | undefined, first = 1): Hue {
  if (epoch === undefined || epoch < first) return NEUTRAL;
  const n = ((epoch - first) % COLOURS) + 1;
  return { tint: `var(--epoch-${n}-tint)`, ink: `var(--epoch-${n}-ink)`, hatched: epoch - first >= COLOURS };
}

/** The hue of a node's epoch: its own, or that of its number. */
export const hueOfEpoch = (epoch: EpochDisplay | undefined, first?: number): Hue =>
  hueOfCell(epoch ? { ...epoch, epoch: epoch.number } : {}, first);

export const hueOfCell = ({ epoch, hue }: Pick<ValueCell, 'epoch' | 'hue'>, first?: number): Hue =>
  hue === undefined ? hueOf(epoch, first) : typeof hue === 'number' ? hueOf(hue) : hueOfTone(hue);

/** The hue of a tone; `epoch` takes that of the epoch given. */
export function hueOfTone(tone: Tone, epoch?: number, first?: number): Hue {
  switch (tone) {
    case 'epoch':
      return hueOf(epoch, first);
    case 'plain':
      return { tint: 'var(--panel)', ink: 'var(--ink)', hatched: false };
    case 'accent':
    case 'ok':
    case 'bad':
    case 'gold':
      return { tint: `var(--${tone}-tint)`, ink: `var(--${tone})`, hatched: false };
    case 'amber':
    case 'violet':
    case 'teal':
    case 'indigo':
    case 'olive':
      return hueOf(NAMED[tone]);
  }
}

/** A hue as the custom properties `--tint`, `--hue` and `--hatch`, for an element's style. */
export function hueStyle(hue: Hue): CSSProperties {
  const line = `color-mix(in srgb, ${hue.ink} 22%, transparent)`;
  const hatch = hue.hatched
    ? `repeating-linear-gradient(45deg, ${line} 0 1.5px, transparent 1.5px 8px)`
    : 'none';
  return { '--tint': hue.tint, '--hue': hue.ink, '--hatch': hatch } as CSSProperties;
}
