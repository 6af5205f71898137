/** Speaks the description of the page's figures when M is pressed. */
import { type ReactElement, useEffect, useState } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import { useShortcuts } from '../../shell/keyboard.ts';

export function SpokenDescription({ player }: { readonly player: Player }): ReactElement {
  const [said, setSaid] = useState('');
  const describe = (): void => {
    setSaid('');
    import('./Sentence.tsx').then(
      ({ figuresInWords }) => requestAnimationFrame(() => setSaid(figuresInWords(player))),
      () => setSaid('The description could not be loaded. Check your connection, and reload the page.'),
    );
  };
  // A screen reader keeps the letters for itself while it browses.
  useShortcuts([{ keys: ['M', 'Alt M'], does: 'Describe the figure to a screen reader', run: describe }]);
  // The spoken text is cleared, or a closing dialog would have it spoken again.
  useEffect(() => {
    const clear = (): void => setSaid('');
    document.addEventListener('focusin', clear);
    return () => document.removeEventListener('focusin', clear);
  }, []);
  return <div role="status">{said}</div>;
}
