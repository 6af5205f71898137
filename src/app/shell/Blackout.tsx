/** The black or white screen during a presentation. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { raise, TopLayer } from '../../views/ui/TopLayer.tsx';
import { presentingStore, endBlackout } from './presenting.ts';
import './blackout.css';

/** Covers the page and its dialogs until it is clicked. */
export function Blackout(): ReactElement | null {
  const { blackout, isPresenterView } = useStore(presentingStore);
  if (blackout === 'none' || isPresenterView) return null;
  return (
    <TopLayer key={blackout}>
      <button ref={raise} type="button" className={`blackout blackout-${blackout}`} onClick={endBlackout}>
        The screen is blanked. Click, or press any clicker key, to resume.
      </button>
    </TopLayer>
  );
}
