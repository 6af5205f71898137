/** Names the kinds of message in a picture, so that the messages themselves can show their values. */
import { displayName, type MessageDisplay, type ViewModel } from '../../../engine/view-model.ts';
import type { Message } from '../../../engine/world.ts';
import type { Hue } from '../drawing/epoch.ts';
import type { TokenShape } from './token-shape.ts';
import { widthOf, type Wording } from './wording.ts';

export const waveName = (viewModel: ViewModel, { body }: Message, { glyph }: MessageDisplay): string =>
  glyph === '♥' ? 'heartbeat' : displayName(viewModel, body.type);

export interface Wave {
  readonly name: string;
  /** The glyph of its messages, if they have only that. */
  readonly glyph: string;
  readonly shape: TokenShape['shape'] | 'cell';
  readonly hue: Hue;
}

interface DrawnMessage extends Pick<TokenShape, 'name' | 'shape' | 'hue'> {
  readonly wording: Wording;
}

/** What a sample and its gaps add to a name, in px. */
const SAMPLE = 20;

/** As many as fit in `room` px, those with values first. Messages whose words already say what they are need no name. */
export function wavesOf(messages: readonly DrawnMessage[], room: number, em: number): readonly Wave[] {
  const waves = new Map<string, Wave>();
  for (const {
    name,
    shape,
    hue,
    wording: { text, cells },
  } of messages)
    if (name && !waves.has(name) && text !== name && !/\p{L}{4}/u.test(text))
      waves.set(name, {
        name,
        glyph: cells || text.length > 2 ? '' : text,
        shape: cells ? 'cell' : shape,
        hue: cells?.at(-1)!.hue ?? hue,
      });
  const rank = ({ shape }: Wave): number => (shape === 'cell' ? 0 : shape === 'heartbeat' ? 2 : 1);
  let left = room;
  return [...waves.values()]
    .sort((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1))
    .filter(({ name, glyph }) => (left -= widthOf({ text: glyph.slice(1) + name }, em) + SAMPLE) >= 0);
}
