/** The part of a node's menu for faults short of a crash: its clock, its disk and its own rules. */
import { Fragment, type ReactElement } from 'react';
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Node, World } from '../../engine/world.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Select } from '../../views/ui/Select.tsx';
import { nodeSettingsOf } from './action-menus.ts';

interface NodeFaultsMenuProps {
  readonly protocol: Protocol;
  readonly world: World;
  readonly node: Node;
  readonly act: (action: Action) => void;
  readonly may: (action: Action) => boolean;
}

export function NodeFaultsMenu({
  protocol,
  world,
  node,
  act,
  may,
}: NodeFaultsMenuProps): ReactElement | null {
  const settings = nodeSettingsOf(protocol, world, node);
  if (settings.length === 0) return null;
  const switchOn = (rule: string): Action => ({ kind: 'switch', rule, on: true, node: node.id });
  return (
    <div className="menu-faults">
      {settings.map(({ name, current, placeholder, items, note }) => {
        const choices = items
          .filter(({ action }) => may(action))
          .map(({ key, label }) => ({ value: key, label }));
        return (
          choices.length > 0 && (
            <Fragment key={name}>
              <label>
                {name}
                <Select
                  isAction
                  value={current}
                  choices={placeholder ? [{ value: '', label: placeholder }, ...choices] : choices}
                  onChoose={(value) => {
                    const chosen = items.find(({ key }) => key === value);
                    if (chosen) act(chosen.action);
                  }}
                />
              </label>
              {note && <p>{note}</p>}
            </Fragment>
          )
        );
      })}
      {node.faults?.off?.map((rule) => (
        <p key={rule}>
          A rule is off at {node.id}. {protocol.switches[rule]?.says}{' '}
          {may(switchOn(rule)) && (
            <Button size="small" onClick={() => act(switchOn(rule))}>
              Switch on
            </Button>
          )}
        </p>
      ))}
    </div>
  );
}
