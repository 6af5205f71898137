/** Starts a lecture in presentation mode. */
import type { ReactElement } from 'react';
import { toggleFullscreen } from '../../../app/shell/presenting.ts';
import { lectureAddress } from './address.ts';
import { noteStartOfPresentation } from './play/useReturnToStart.ts';

/** Full screen is requested here, because browsers allow it only in response to a click. */
export const PresentLink = ({
  lectureKey,
  from,
  isPrimary = from === undefined,
}: {
  readonly lectureKey: string;
  readonly from?: string;
  readonly isPrimary?: boolean;
}): ReactElement => (
  <a
    className={isPrimary ? 'button button-primary' : 'button button-default'}
    href={lectureAddress(lectureKey, 'present', ...(from === undefined ? [] : [from]))}
    onClick={({ ctrlKey, metaKey, shiftKey }) => {
      if (ctrlKey || metaKey || shiftKey) return;
      noteStartOfPresentation(lectureKey);
      if (!document.fullscreenElement) toggleFullscreen();
    }}
  >
    {from === undefined ? 'Present' : 'Present from here'}
  </a>
);
