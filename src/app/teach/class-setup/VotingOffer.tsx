/** Offers voting by phone on a site that has no class server. */
import { type ReactElement, useState } from 'react';
import { Button } from '../../../views/ui/Button.tsx';
import { fetched, ErrorBoundary, LoadFailureNotice } from '../../../views/ui/lazy.tsx';
import { VOTE_BY_PHONE, type VotingProps } from '../../parts/presentation/phone-voting.ts';
import { VotingDialog } from '../../parts/presentation/VotingDialog.tsx';
import { useShortcuts } from '../../shell/keyboard.ts';

/** Not a `lazyPart`, which every page without an offline cache would preload, with all the code that exports lectures. */
const SetupSteps = fetched(async () => (await import('./SetupSteps.tsx')).SetupSteps);

function useOffer({ lessonPlayer }: VotingProps): readonly [open: () => void, dialog: ReactElement | null] {
  const [isOpen, setOpen] = useState(false);
  return [
    () => setOpen(true),
    isOpen ? (
      <VotingDialog onClose={() => setOpen(false)}>
        <ErrorBoundary instead={(error) => <LoadFailureNotice error={error} />}>
          <SetupSteps presented={lessonPlayer.lesson.id} />
        </ErrorBoundary>
      </VotingDialog>
    ) : null,
  ];
}

/** The toolbar and the command palette list the shortcut. */
export function OfferShortcut(props: VotingProps): ReactElement | null {
  const [open, dialog] = useOffer(props);
  useShortcuts([{ keys: ['U'], does: VOTE_BY_PHONE, run: open }], true);
  return dialog;
}

export function OfferButton(props: VotingProps): ReactElement {
  const [open, dialog] = useOffer(props);
  return (
    <div>
      <Button kbd="U" onClick={open}>
        {VOTE_BY_PHONE}
      </Button>
      {dialog}
    </div>
  );
}
