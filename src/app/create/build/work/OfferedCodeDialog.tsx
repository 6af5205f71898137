/** Shows code that would replace the student's own: a reference solution, or the code in a link. Nothing has run yet. */
import type { ReactElement } from 'react';
import { Button } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { CodeListing } from '../editor/CodeListing.tsx';

export interface Offer {
  readonly title: string;
  readonly says: string;
  /** Absent if it could not be read. */
  readonly code: string | undefined;
  /** The history's label for the code that it replaces. */
  readonly why: string;
}

export const referenceOffer = (number: number, code: string): Offer => ({
  title: `Reference solution for stage ${number}`,
  says: 'This is one correct design. You can read it and keep your own, or continue from it.',
  code,
  why: 'Before the reference solution',
});

interface Props {
  readonly offer: Offer;
  readonly onAccept: (code: string) => void;
  readonly onClose: () => void;
}

export function OfferedCodeDialog({ offer: { title, says, code }, onAccept, onClose }: Props): ReactElement {
  return (
    <Dialog title={title} onClose={onClose} wide={code !== undefined}>
      <p className="build-offer">{says}</p>
      {code !== undefined && (
        <>
          <CodeListing label={title} code={code} />
          <p className="dialog-buttons flow">
            <Button variant="primary" onClick={() => onAccept(code)}>
              Use this code
            </Button>
            <Button onClick={onClose}>Keep my code</Button>
            <span className="aside">If you use it, your own code stays in the history.</span>
          </p>
        </>
      )}
    </Dialog>
  );
}
