/** Lists every property of the run, or of both runs, with its status. */
import type { ReactElement } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { PropertyList } from '../../views/panels/properties/PropertiesPopover.tsx';
import { propertyItemsOf } from '../../views/panels/properties/display.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';

interface PropertiesDialogProps {
  readonly player: Player;
  readonly beside: Player | undefined;
  readonly onClose: () => void;
}

function RunProperties({
  player,
  title,
}: {
  readonly player: Player;
  readonly title?: string | undefined;
}): ReactElement {
  const { moment } = usePlayer(player, TEXT_THROTTLE_MS);
  return (
    <>
      {title !== undefined && <h3 className="label">{title}</h3>}
      <PropertyList items={propertyItemsOf(player.protocol, moment)} />
    </>
  );
}

export function PropertiesDialog({ player, beside, onClose }: PropertiesDialogProps): ReactElement {
  return (
    <Dialog title="Properties" onClose={onClose}>
      <p className="detail">They are checked after every event.</p>
      <RunProperties player={player} title={beside && 'Left run'} />
      {beside && <RunProperties player={beside} title="Right run" />}
    </Dialog>
  );
}
