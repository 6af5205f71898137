/** Says what is available offline, and offers the rest and newer versions. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { listInWords } from '../../engine/words.ts';
import { Button } from '../../views/ui/Button.tsx';
import { applyUpdate, keepOffline, offlineStore, storeOffline } from '../../app/shell/offline.ts';
import type { OfflinePart, StoreReport } from '../../app/shell/service-worker/parts.ts';

const PART_NAMES: Readonly<Record<OfflinePart, string>> = {
  course: 'the course',
  teaching: 'the teaching pages',
  editor: 'the lesson editor',
  build: 'Build',
  export: 'HTML export',
};

const STORING = 'Storing the course and the lab for offline use…';

function statusOf({ state, missing }: StoreReport): string {
  if (missing.length === 0) return 'Ready offline: all of Parley works without a network.';
  const ready = missing.includes('course') ? '' : 'Ready offline: the course and the lab. ';
  const rest = `${ready}Not stored yet: ${listInWords(missing.map((part) => PART_NAMES[part]))}.`;
  if (state === 'done') return rest;
  return state === 'downloading'
    ? `${rest} Downloading…`
    : `${rest} The download failed. Check your connection and this device’s free space, and reload.`;
}

/** Empty where the site cannot be stored. */
export function OfflineSection(): ReactElement | null {
  const { keeping, isNewer, isDownloading, report } = useStore(offlineStore);
  /** The report that was current when the user asked for everything. */
  const [answered, setAnswered] = useState<StoreReport>();
  useEffect(() => {
    keepOffline();
  }, []);
  if (keeping !== 'ready' && !isDownloading) return null;
  const shown = report && report === answered ? { ...report, state: 'downloading' as const } : report;
  const storeEverything = (): void => {
    setAnswered(report);
    storeOffline(['everything']);
  };
  return (
    <section className="home-offline" aria-label="Offline use">
      <p role="status">
        {isNewer ? 'A newer Parley is available.' : keeping === 'ready' && shown ? statusOf(shown) : STORING}
      </p>
      {isNewer ? (
        <Button size="small" onClick={() => void applyUpdate()}>
          Update and reload
        </Button>
      ) : (
        shown?.missing.length !== 0 && (
          <Button size="small" onClick={storeEverything}>
            Make everything available offline
          </Button>
        )
      )}
    </section>
  );
}
