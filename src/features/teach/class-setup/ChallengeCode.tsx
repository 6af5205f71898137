/** Fills the projector with a QR code of its challenge. */
import type { ReactElement } from 'react';
import { usePanelKeys } from '../../../app/presentation/panel-keys.ts';
import { LONGEST_CODE, QrCode } from '../../../app/share/QrCode.tsx';

export function ChallengeCode({
  link,
  onClose,
}: {
  readonly link: string;
  readonly onClose: () => void;
}): ReactElement {
  usePanelKeys(onClose, onClose);
  return (
    <section className="class-panel class-join" aria-label="The challenge on your phone">
      {link.length <= LONGEST_CODE && <QrCode text={link} name="QR code of the challenge" />}
      <div>
        <h1>Try it on your phone</h1>
        <p>Scan the QR code. If you find an attack, call out your moves.</p>
        <p className="class-help" translate="no">
          {link}
        </p>
        <button type="button" className="presentation-action" onClick={onClose}>
          Continue
        </button>
      </div>
    </section>
  );
}
