/** Chooses the main picture. */
import type { ReactElement } from 'react';
import type { Picture } from '../../lesson/picture.ts';
import type { Player } from '../../player/player.ts';
import { panels } from '../../views/panels.ts';
import type { PictureChoice } from './picture-choice.ts';

interface PictureSwitchProps extends PictureChoice {
  readonly player: Player;
}

/** These are buttons and not radios, because the arrow keys must go on turning a lesson's pages. */
export function PictureSwitch({ player, main, requested, choose }: PictureSwitchProps): ReactElement {
  const { world } = player.moment();
  const tables = panels.filter(
    ({ id, isThere }) => (id === 'logs' || id === requested) && isThere(player.protocol.viewModel, world),
  );
  const choices = [{ id: 'stage', title: 'Network' }, { id: 'sequence', title: 'Sequence' }, ...tables];
  return (
    <div className="picture-switch" role="group" aria-label="Picture">
      {choices.map(({ id, title }) => (
        <button key={id} type="button" aria-pressed={id === main} onClick={() => choose(id as Picture)}>
          {title}
        </button>
      ))}
    </div>
  );
}
