/** Connects to the host while an embedded view is mounted. */
import { useEffect, useMemo, useRef, useState } from 'react';
import { connectHost, type HostConnection } from './host-connection.ts';
import type { EmbeddedView } from './embedded-view.ts';
import type { SaveBlocker } from './splice.ts';

/** The returned functions do nothing before mounting and after unmounting. */
export function useHostConnection(
  embedded: EmbeddedView,
): Omit<HostConnection, 'close'> & { readonly blocker: SaveBlocker | undefined } {
  const [blocker, setBlocker] = useState<SaveBlocker>();
  const now = useRef<HostConnection>(undefined);
  useEffect(() => {
    const connection = connectHost(embedded, setBlocker);
    now.current = connection;
    return () => {
      now.current = undefined;
      connection.close();
    };
  }, [embedded]);
  return useMemo(
    () => ({
      blocker,
      assumeNoRecord: () => now.current?.assumeNoRecord(),
      turn: (turn) => now.current?.turn(turn),
      size: (width, height) => now.current?.size(width, height),
    }),
    [blocker],
  );
}
