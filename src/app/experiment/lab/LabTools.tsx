/** The items of the lab's Tools menu. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { workloadOf } from '../../../playback/lab/workload.ts';
import { type Route, writeRoute } from '../../../playback/links/route.ts';
import { writeProtocolOptions } from '../../../playback/player/scenario.ts';
import { stateModelOf } from '../../../protocols/kit/states/model.ts';
import { usePointerChoice } from '../../../views/panels/logs/PointersOnRequest.tsx';
import { MenuItem, MenuSeparator } from '../../../views/ui/Menu.tsx';
import { exerciseOfProtocol } from '../../shell/exercises.ts';
import type { Lab } from './open-lab.ts';
import type { LabPanels } from './useLabPanels.ts';

/** The route that shows this scenario on both sides, as a starting point for comparison. */
function besideOf({ protocol, scenario, seed, options }: Lab): Route {
  const side = {
    protocol: protocol.id,
    scenario: scenario.id,
    options: writeProtocolOptions(protocol, scenario, options),
    userActions: '',
  };
  return { page: 'beside', left: side, right: side, seed };
}

interface LabToolsProps {
  readonly lab: Lab;
  readonly panels: LabPanels;
  readonly hasDiagram: boolean;
  readonly onDiagram: (isShown: boolean) => void;
  readonly onSetup: () => void;
  readonly onAddToLecture: () => void;
}

export function LabTools({
  lab,
  panels,
  hasDiagram,
  onDiagram,
  onSetup,
  onAddToLecture,
}: LabToolsProps): ReactElement {
  const { protocol, seed, player, pacing } = lab;
  const { onPanel, onChecker } = panels;
  const workload = useStore(player.store, (state) => state.workload);
  const available = workloadOf(protocol);
  const pointers = usePointerChoice();
  const hasPointers = useStore(
    player.store,
    () => protocol.viewModel.pointers(player.moment().world).length > 0,
  );
  return (
    <>
      <MenuItem onClick={() => onPanel('now')}>Current event and state</MenuItem>
      {protocol.pseudocode && <MenuItem onClick={() => onPanel('algorithm')}>Algorithm</MenuItem>}
      <MenuItem onClick={() => onPanel('rules')}>Rules</MenuItem>
      {stateModelOf(protocol) && <MenuItem onClick={() => onPanel('ask')}>Ask about this state</MenuItem>}
      <MenuItem onClick={() => onPanel('legend')}>Legend</MenuItem>
      {exerciseOfProtocol(protocol.id) === undefined && (
        <>
          <MenuSeparator />
          <MenuItem onClick={() => onChecker('find')} kbd="X">
            Model checker
          </MenuItem>
          <MenuItem onClick={() => onChecker('adversary')} kbd="V">
            Be the adversary
          </MenuItem>
          <MenuItem href={writeRoute(besideOf(lab))}>Side by side</MenuItem>
          <MenuItem onClick={onAddToLecture}>Add to a lecture</MenuItem>
        </>
      )}
      <MenuSeparator />
      {available && (
        <MenuItem onClick={() => pacing.setWorkload(workload ? undefined : available)}>
          {workload ? 'Stop the workload' : 'Start the workload'}
        </MenuItem>
      )}
      <MenuItem onClick={() => onDiagram(!hasDiagram)}>
        {hasDiagram ? 'Hide the space-time diagram' : 'Show the space-time diagram'}
      </MenuItem>
      {pointers && (hasPointers || pointers.isShown) && (
        <MenuItem onClick={pointers.toggle}>
          {pointers.isShown ? 'Hide' : 'Show'} nextIndex and matchIndex
        </MenuItem>
      )}
      <MenuItem onClick={onSetup}>Change the seed ({seed})</MenuItem>
    </>
  );
}
