/** The switches that ask about a state as if its crashes or its partition had ended. */
import type { ReactElement } from 'react';
import type { World } from '../../../engine/world.ts';
import type { Repairs } from '../../../protocols/kit/states/ask.ts';
import { crashedNodes, describeAs, hasCuts } from '../../../protocols/kit/states/faults.ts';
import { faultLabels } from '../../../views/narration/action.ts';
import { Switch } from '../../../views/ui/Switch.tsx';

interface RepairSwitchesProps {
  readonly world: World;
  readonly repairs: Repairs;
  readonly onChange: (repairs: Repairs) => void;
}

export function RepairSwitches({ world, repairs, onChange }: RepairSwitchesProps): ReactElement | null {
  const down = crashedNodes(world);
  const hasOthers = world.nodes.some((node) => faultLabels(node).length > 0);
  if (down.length === 0 && !hasCuts(world) && !hasOthers) return null;
  return (
    <div className="ask-repairs">
      {hasOthers && (
        <p className="detail">The answers assume that no node is paused, loses writes or has a rule off.</p>
      )}
      {down.length > 0 && (
        <Switch
          label="If all restart"
          says={
            repairs.restart
              ? `The answers assume that ${describeAs(down, 'up again')}.`
              : `${describeAs(down, 'down')}, as in the figure.`
          }
          on={repairs.restart}
          onSwitch={(restart) => onChange({ ...repairs, restart })}
        />
      )}
      {hasCuts(world) && (
        <Switch
          label="If the network heals"
          says={
            repairs.heal ? 'The answers assume that every link works.' : 'Links are cut, as in the figure.'
          }
          on={repairs.heal}
          onSwitch={(heal) => onChange({ ...repairs, heal })}
        />
      )}
    </div>
  );
}
