/** The controls for the clients' requests, in the lab and side by side. */
import { type ReactElement, useMemo } from 'react';
import { takesRequests } from '../../playback/lab/next-request.ts';
import type { Player } from '../../playback/player/player.ts';
import { MenuItem } from '../../views/ui/Menu.tsx';

/** What “Send request” does, if one of the runs takes requests. `send` returns whether anyone could make one. */
export function useSendRequest(
  players: readonly [Player, Player?],
  send: () => boolean,
): (() => void) | undefined {
  const [player, other] = players;
  const hasRequests = useMemo(
    () => [player, other].some((one) => one && takesRequests(one.run())),
    [player, other],
  );
  const onRequest = (): void => {
    if (!send())
      player.store.setState({ notice: 'No node that could make a request is running, or nobody leads yet.' });
  };
  return hasRequests ? onRequest : undefined;
}

interface WorkloadItemProps {
  readonly isOn: boolean;
  readonly onSwitch: (isOn: boolean) => void;
}

export function WorkloadItem({ isOn, onSwitch }: WorkloadItemProps): ReactElement {
  return (
    <MenuItem onClick={() => onSwitch(!isOn)}>
      {isOn ? 'Stop automatic requests' : 'Start automatic requests'}
    </MenuItem>
  );
}
