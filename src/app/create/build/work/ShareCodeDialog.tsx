/** A link to a stage. It holds the student's code only on request. */
import { type ReactElement, useState } from 'react';
import { packCode } from '../../../../playback/links/code-link.ts';
import { writeRoute } from '../../../../playback/links/route.ts';
import { LONGEST_LINK } from '../../../../playback/links/short-link.ts';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { CopyField } from '../../../parts/share/link/CopyField.tsx';
import '../../../parts/share/share.css';

interface Props {
  /** The exercise and the stage. */
  readonly path: readonly string[];
  readonly code: string;
  readonly onClose: () => void;
}

export function ShareCodeDialog({ path, code, onClose }: Props): ReactElement {
  const [hasCode, setHasCode] = useState(false);
  const hash = writeRoute({ page: 'build', path: hasCode ? [...path, packCode(code)] : path });
  return (
    <Dialog title="Share this stage" onClose={onClose}>
      <label className="build-choice">
        <input type="checkbox" checked={hasCode} onChange={({ target }) => setHasCode(target.checked)} />
        Include my code
      </label>
      {hash.length > LONGEST_LINK ? (
        <p role="alert">Your code is too long for a link. Use “Download code” and send the file.</p>
      ) : (
        <CopyField
          label="Link"
          says={
            hasCode
              ? 'Anyone with this link can read your code. Many courses forbid sharing solutions, so check your course’s rules.'
              : 'It opens this stage, without your code.'
          }
          text={new URL(hash, location.href).href}
          testid="build-link"
          isFirst
        />
      )}
    </Dialog>
  );
}
