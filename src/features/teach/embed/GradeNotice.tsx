/** Tells a student that the learning management system is not receiving their results, and what to do about it. */
import type { ReactElement } from 'react';
import { Button } from '../../../views/ui/Button.tsx';
import { Notice } from '../../../views/ui/Notice.tsx';
import { UpdateOffer } from '../../../app/shell/UpdateOffer.tsx';
import type { SaveBlocker } from './splice.ts';

const MESSAGES: Readonly<Record<SaveBlocker, string>> = {
  waiting: 'Not saved yet: your course site has not sent your earlier result. Keep this page open.',
  newer:
    'Not saving: your earlier result is from a newer version of Parley and has been left unchanged. Update or reload this page.',
  unreadable:
    'Not saving: your earlier result could not be read and has been left unchanged. Reload this page, or ask your instructor to reset the exercise.',
};

export function GradeNotice({
  blocker,
  onFirstAttempt,
}: {
  readonly blocker: SaveBlocker | undefined;
  readonly onFirstAttempt: () => void;
}): ReactElement | null {
  if (!blocker) return null;
  return (
    <div className="embed-grade" role="alert">
      <Notice tone="gold">
        {MESSAGES[blocker]}{' '}
        {blocker === 'waiting' && (
          <Button size="small" onClick={onFirstAttempt}>
            I have no earlier result
          </Button>
        )}
        {blocker === 'newer' && <UpdateOffer />}
      </Notice>
    </div>
  );
}
