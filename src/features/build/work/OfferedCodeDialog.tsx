/** Shows code that would replace the student's own: a reference solution, or the code in a link. Nothing has run yet. */
import type { ReactElement } from 'react';
import type { BuildExercise, Stage } from '../logic/exercise.ts';
import { withStubs } from '../logic/staged-source.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { CodeListing } from '../editor/CodeListing.tsx';

export interface Offer {
  readonly title: string;
  readonly says: string;
  /** Absent if it could not be read. */
  readonly code: string | undefined;
  /** The history's label for the code that it replaces. */
  readonly why: string;
  /** How many stages the code solves, if that is known. */
  readonly solved?: number;
}

export const referenceOffer = (number: number, code: string): Offer => ({
  title: `Reference solution for stage ${number}`,
  says: 'This is one correct design. You can read it and keep your own, or continue from it. If you do, no later stage is marked as passed.',
  code,
  why: 'Before the reference solution',
  solved: number,
});

/** The starter code, with the empty functions that this stage and the earlier ones add. */
export const starterOffer = ({ starter, stages }: BuildExercise, stage: Stage): Offer => ({
  title: 'Starter code',
  says: `This is the file with which stage 1 begins${stage === stages[0] ? '' : ', with the empty functions of the stages up to this one'}. If you start again from it, no stage is marked as passed.`,
  code: withStubs(starter, stages.slice(0, stages.indexOf(stage) + 1)),
  why: 'Before starting again',
  solved: 0,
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
