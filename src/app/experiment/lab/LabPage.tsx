/** The lab page, for free experiments with a cluster. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { atOnce } from '../../../simulator/drivers/replay.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { decidesOnce } from '../../../playback/lab/workload.ts';
import { readRoute } from '../../../playback/links/route.ts';
import { writeProtocolOptions } from '../../../playback/player/scenario.ts';
import { present } from '../../shell/presenting.ts';
import { PointersOnRequest } from '../../../views/panels/logs/PointersOnRequest.tsx';
import { type LabChange, LabScreen } from './LabScreen.tsx';
import { type Lab, type LabRoute, openingLab } from './open-lab.ts';
import { ReplayProgress } from './ReplayProgress.tsx';
import { isFocusFree } from '../../shell/focus.ts';

/** Each earlier setup keeps its whole run in memory. */
const MAX_UNDO = 10;

export function LabPage({
  protocol,
  route,
}: {
  readonly protocol: Protocol;
  readonly route: LabRoute;
}): ReactElement {
  return (
    <ReplayProgress begin={() => openingLab(protocol, route)}>
      {(first) => <LabSwitcher first={first} />}
    </ReplayProgress>
  );
}

const keyOf = ({ scenario, seed, options }: Lab): string =>
  `${scenario.id} ${seed} ${JSON.stringify(options)}`;

/** Replaces the lab when the scenario, seed or options change, and keeps the earlier ones for undo. */
function LabSwitcher({ first }: { readonly first: Lab }): ReactElement {
  /** The control that changed the setup, which is gone with the old lab. */
  const changer = useRef<string>(undefined);
  const [labs, setLabs] = useState<readonly Lab[]>([first]);
  const lab = labs.at(-1)!;
  useEffect(() => {
    if (changer.current && isFocusFree()) document.querySelector<HTMLElement>(changer.current)?.focus();
  }, [lab]);
  useEffect(() => () => present(false), []);
  const open = ({ scenario, seed, options, by }: LabChange): void => {
    // Keep the checker mode.
    const labStart = readRoute(window.location.hash);
    const { playing, workload } = lab.player.store.getState();
    const opened = atOnce(
      openingLab(lab.protocol, {
        page: 'lab',
        protocol: lab.protocol.id,
        scenario: scenario.id,
        seed,
        options: writeProtocolOptions(lab.protocol, scenario, options),
        userActions: '',
        mode: labStart.page === 'lab' && labStart.mode !== 'setup' ? (labStart.mode ?? '') : '',
        workload: by === 'reset' ? (workload ? 'on' : 'off') : undefined,
      }),
    );
    // A paused lab stays paused, so that the user can act before the first event.
    const next = by === 'reset' ? { ...opened, opensRunning: playing && !decidesOnce(lab.protocol) } : opened;
    next.player.setSpeed(lab.player.store.getState().speed);
    // Close the old player only after the new lab has opened successfully.
    lab.player.close();
    const isRestart = keyOf(next) === keyOf(lab);
    changer.current = isRestart ? undefined : `.lab-${by}`;
    // Undo returns to a run that is under way.
    const earlier = [...labs.slice(0, -1), ...(isRestart ? [] : [{ ...lab, opensRunning: false }])];
    setLabs([...earlier.slice(-MAX_UNDO), next]);
  };
  const undo = (): void => {
    changer.current = '.lab-setup';
    setLabs(labs.slice(0, -1));
  };
  return (
    <PointersOnRequest>
      <LabScreen key={keyOf(lab)} lab={lab} open={open} onUndo={labs.length > 1 ? undo : undefined} />
    </PointersOnRequest>
  );
}
