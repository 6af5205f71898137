/** The dialogs of a workbench page. */
import { type ReactElement, use } from 'react';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { HelpDialog, PartitionDialog, RuleCard } from '../workbench/lazy-parts.ts';
import type { PageState } from '../controls/usePage.ts';
import { lazyPart } from '../../views/ui/lazy.tsx';
import { Overview } from '../stop/lazy-overview.ts';
import { ShareContext, type ShownRuns } from './share-context.ts';

const AlgorithmDialog = lazyPart(async () => (await import('./AlgorithmDialog.tsx')).AlgorithmDialog);
const PropertiesDialog = lazyPart(async () => (await import('./PropertiesDialog.tsx')).PropertiesDialog);

export interface PageDialogsProps extends ShownRuns {
  readonly page: PageState;
}

/** The dialog that is open, if one is. */
export function PageDialogs({ page, ...shown }: PageDialogsProps): ReactElement {
  const { dialog, setDialog } = page;
  const { player, lesson } = shown;
  const share = use(ShareContext);
  const onClose = (): void => setDialog(undefined);
  return (
    <>
      {dialog === 'partition' && <PartitionDialog player={player} onClose={onClose} />}
      {dialog === 'share' && <share.Dialog {...shown} onClose={onClose} />}
      {dialog === 'help' && (
        <HelpDialog protocol={player.protocol} world={player.moment().world} onClose={onClose} />
      )}
      {dialog === 'algorithm' && lesson && (
        <AlgorithmDialog lessonPlayer={lesson} onRules={() => setDialog('rules')} onClose={onClose} />
      )}
      {dialog === 'rules' && (
        <Dialog title={`The rules of ${player.protocol.title}`} onClose={onClose} wide>
          <RuleCard player={player} />
        </Dialog>
      )}
      {dialog === 'properties' && (
        <PropertiesDialog
          player={player}
          beside={lesson ? shownBeside(lesson) : shown.beside}
          onClose={onClose}
        />
      )}
      {dialog === 'overview' && lesson && <Overview lessonPlayer={lesson} onClose={onClose} />}
    </>
  );
}
