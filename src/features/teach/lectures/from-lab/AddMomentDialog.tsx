/** Adds the lab's current moment to the lecture that the user chooses. */
import type { ReactElement } from 'react';
import { AddToLectureDialog } from '../AddToLectureDialog.tsx';
import { addMoment } from './add-moment.ts';

interface AddMomentDialogProps {
  readonly address: string;
  readonly onClose: () => void;
}

export const AddMomentDialog = ({ address, onClose }: AddMomentDialogProps): ReactElement => (
  <AddToLectureDialog
    title="Add this moment to a lecture"
    description="The lecture shows the cluster as it is now, and can run it from here."
    stayLabel="Stay in the lab"
    onAdd={(place) => addMoment(address, place)}
    onClose={onClose}
  />
);
