/** The names of the messages in a picture, in its top left corner. Each token has its own accessible name. */
import type { ReactElement } from 'react';
import { hueStyle } from '../drawing/epoch.ts';
import { memoByShape } from '../drawing/memo.ts';
import type { Wave } from './waves.ts';

function WaveNamesView({ waves }: { readonly waves: readonly Wave[] }): ReactElement {
  return (
    <p className="waves" translate="no" aria-hidden="true">
      {waves.map(({ name, glyph, shape, hue }) => (
        <span key={name} style={hueStyle(hue)}>
          <i data-shape={shape}>{glyph}</i>
          {name}
        </span>
      ))}
    </p>
  );
}

export const WaveNames = memoByShape(WaveNamesView, 'waves');
