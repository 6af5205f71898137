/** Indicates that the app is available offline. */
import { type ReactElement, useEffect } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../views/ui/Button.tsx';
import { applyUpdate, keepOffline, offlineStore } from '../../shell/offline.ts';

/** A footer line, or nothing until the app is cached. */
export function OfflineMark(): ReactElement | null {
  const { keeping, isNewer } = useStore(offlineStore);
  useEffect(() => {
    keepOffline();
  }, []);
  if (keeping !== 'ready') return null;
  return (
    <span className="home-offline" role="status">
      <span aria-hidden="true">✓</span>{' '}
      {isNewer ? (
        <>
          A newer Parley is available.{' '}
          <Button size="small" onClick={() => void applyUpdate()}>
            Update and reload
          </Button>
        </>
      ) : (
        'Ready offline: Parley now works without a network.'
      )}
    </span>
  );
}
