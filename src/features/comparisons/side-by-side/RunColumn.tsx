/** One side of the comparison: scenario, property status, figure, statistics and timeline. */
import { type ReactElement, useEffect, useState } from 'react';
import { plural } from '../../../engine/words.ts';
import type { Protocol, Scenario } from '../../../engine/protocol.ts';
import type { Player } from '../../../playback/player/player.ts';
import { allProtocols, protocols } from '../../../protocols/index.ts';
import { Button } from '../../../views/ui/Button.tsx';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { Figure } from '../../../app/workbench/Figure.tsx';
import type { ChosenView } from '../../../app/workbench/picture-choice.ts';
import { tallyOf } from './tally.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../../../app/workbench/hooks.ts';
import { SpaceTimeDiagram } from '../../../app/workbench/SpaceTimeDiagram.tsx';
import { PropertyStatus } from '../../../app/workbench/PropertyStatus.tsx';

/** The accessible name of a side. */
export const sideName = (title: string, side: string): string => `${title}, ${side}`;

export type Side = 'left' | 'right';

interface Props {
  readonly side: Side;
  readonly player: Player;
  readonly scenario: Scenario;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly onChoose: (protocol: string, scenario: string) => void;
  readonly onRules: () => void;
  readonly view: ChosenView;
  readonly onView: (chosen: ChosenView) => void;
}

/** All protocols once they have loaded; until then only the current one. */
function useProtocols(shown: Protocol): Readonly<Record<string, Protocol>> {
  const [all, setAll] = useState<Readonly<Record<string, Protocol>>>({ [shown.id]: shown });
  useEffect(() => {
    let isCurrent = true;
    allProtocols().then(
      (loaded) => isCurrent && setAll(loaded),
      // Offline, only the current protocol is available.
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, []);
  return all;
}

export function RunColumn(props: Props): ReactElement {
  const { side, player, scenario, selection, onSelect, onChoose, onRules, view, onView } = props;
  const { moment } = usePlayer(player, TEXT_THROTTLE_MS);
  const { protocol } = player;
  const all = useProtocols(protocol);
  const { off } = moment.world;
  return (
    <div className="beside-side" data-side={side}>
      <h2 className="visually-hidden">{protocol.title}</h2>
      <div className="beside-head flow">
        <label className="header-pick">
          <span className="visually-hidden">Protocol on the {side}</span>
          <select
            value={`${protocol.id} ${scenario.id}`}
            onChange={(event) => {
              const [wanted = '', id = ''] = event.target.value.split(' ');
              onChoose(wanted, id);
            }}
          >
            {Object.values(all).map(({ id, scenarios }) => (
              <optgroup key={id} label={protocols[id]?.title ?? id}>
                {scenarios.map(({ id: name, title }) => (
                  <option key={name} value={`${id} ${name}`}>
                    {protocols[id]?.title}: {title}
                  </option>
                ))}
              </optgroup>
            ))}
          </select>
        </label>
        <span className="beside-properties">
          <PropertyStatus player={player} compact={1} />
        </span>
        <Button size="small" onClick={onRules}>
          {off.length === 0 ? 'Rules' : `${plural(off.length, 'rule')} off`}
        </Button>
      </div>
      <Figure
        view={{ player, focus: view.picture }}
        switchScope=""
        firstPanel={view.panel}
        onChoose={onView}
        selection={selection}
        onSelect={onSelect}
        name={sideName(protocol.title, side)}
        compact
      />
      <dl className="beside-tally" aria-label={`${protocol.title} statistics`}>
        {tallyOf(protocol, moment).map(({ name, value }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <section className="beside-timeline" aria-label={`The timeline on the ${side}`}>
        <SpaceTimeDiagram player={player} />
      </section>
    </div>
  );
}
