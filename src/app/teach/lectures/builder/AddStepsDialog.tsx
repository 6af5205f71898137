/** Adds single steps or whole lessons. It stays open, so that several can be added in a row. */
import type { ReactElement } from 'react';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import type { SearchItem } from '../../../learn/search/documents.ts';
import { StepFinder } from '../StepFinder.tsx';
import { lessonsFor, stepItem } from './step-item.ts';
import type { ItemActions } from './useItemActions.ts';

interface AddStepsDialogProps {
  readonly items: readonly LectureItem[];
  readonly actions: ItemActions;
  readonly onClose: () => void;
}

export function AddStepsDialog({ items, actions, onClose }: AddStepsDialogProps): ReactElement {
  const add = async (steps: readonly SearchItem[]): Promise<void> =>
    actions.add(steps.map(stepItem), await lessonsFor(steps[0]!));
  return (
    <Dialog title="Add steps" onClose={onClose} wide>
      <StepFinder
        actions={(found, steps) => {
          const label =
            found.kind === 'lesson'
              ? 'Add all'
              : items.some(({ target }) => target === stepItem(found).target)
                ? 'Add again'
                : 'Add';
          return (
            <Button aria-label={`${label}: ${found.title}`} onClick={() => void add(steps)}>
              {label}
            </Button>
          );
        }}
      />
      <div className="dialog-buttons flow">
        <p role="status">{actions.message}</p>
        <Button variant="primary" onClick={onClose}>
          Done
        </Button>
      </div>
    </Dialog>
  );
}
