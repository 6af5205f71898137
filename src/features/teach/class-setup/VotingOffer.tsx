/** On a site that has no class server, says how to get one, and offers the QR code of a challenge. */
import { type ReactElement, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../views/ui/Button.tsx';
import { fetched, lazyPart, ErrorBoundary, LoadFailureNotice } from '../../../views/ui/lazy.tsx';
import { PLAY_BY_PHONE, VOTE_BY_PHONE, type VotingProps } from '../../../app/presentation/phone-voting.ts';
import { VotingDialog } from '../../../app/presentation/VotingDialog.tsx';
import { useShortcuts } from '../../../app/shell/keyboard.ts';
import { useChallengeLink } from './useChallengeLink.ts';
import '../../../app/presentation/phone-panel.css';

/** Not a `lazyPart`, which every page without an offline cache would preload, with all the code that exports lectures. */
const SetupSteps = fetched(async () => (await import('./SetupSteps.tsx')).SetupSteps);

const ChallengeCode = lazyPart(async () => (await import('./ChallengeCode.tsx')).ChallengeCode);

interface Offer {
  readonly label: string;
  readonly open: () => void;
  readonly dialog: ReactElement | null;
  /** The link to the stop's challenge, which then takes the place of the dialog. */
  readonly link: string | undefined;
}

function useOffer({ lessonPlayer, presentation }: VotingProps): Offer {
  const [isOpen, setOpen] = useState(false);
  const link = useChallengeLink(lessonPlayer);
  return {
    link,
    label: link === undefined ? VOTE_BY_PHONE : PLAY_BY_PHONE,
    open: () =>
      link === undefined
        ? setOpen(true)
        : presentation.setState(({ challengeCode }) => ({
            challengeCode: challengeCode === link ? null : link,
          })),
    dialog: isOpen ? (
      <VotingDialog onClose={() => setOpen(false)}>
        <ErrorBoundary instead={(error) => <LoadFailureNotice error={error} />}>
          <SetupSteps presented={lessonPlayer.lesson.id} />
        </ErrorBoundary>
      </VotingDialog>
    ) : null,
  };
}

/** The toolbar and the command palette list the shortcut. */
export function OfferLayer(props: VotingProps): ReactElement {
  const { presentation } = props;
  const { label, open, dialog, link } = useOffer(props);
  const { challengeCode } = useStore(presentation);
  useShortcuts([{ keys: ['U'], does: label, run: open }], true);
  return (
    <>
      {link !== undefined && (
        <button type="button" className="presentation-badge" aria-keyshortcuts="U" onClick={open}>
          {`${label} (U)`}
        </button>
      )}
      {link === challengeCode && (
        <ChallengeCode link={link} onClose={() => presentation.setState({ challengeCode: null })} />
      )}
      {dialog}
    </>
  );
}

export function OfferButton(props: VotingProps): ReactElement {
  const { label, open, dialog } = useOffer(props);
  return (
    <div>
      <Button kbd="U" onClick={open}>
        {label}
      </Button>
      {dialog}
    </div>
  );
}
