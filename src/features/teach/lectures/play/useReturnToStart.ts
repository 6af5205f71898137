/** A presentation that was started in the builder ends there, at the item that was showing. A demonstration ends in its gallery. */
import { useEffect, useRef } from 'react';
import { DEMO_PREFIX } from '../../../../course/lesson/ids/id.ts';
import { lectureAddress } from '../address.ts';

/** The lecture that is being presented, and where to go afterward. */
let start: { readonly key: string; readonly addressAt: (itemId: string) => string } | undefined;

export function noteStartOfPresentation(key: string): void {
  const { hash } = location;
  if (hash.startsWith(lectureAddress(key, 'edit')))
    start = { key, addressAt: (itemId) => lectureAddress(key, 'edit', itemId) };
  else start = key.startsWith(DEMO_PREFIX) ? { key, addressAt: () => hash } : undefined;
}

/** Call it after the hook that writes the page's own address, so that this address is the last. */
export function useReturnToStart(presenting: boolean, itemId: string): void {
  const hasPresented = useRef(false);
  useEffect(() => {
    hasPresented.current ||= presenting;
    if (presenting || !hasPresented.current || !start) return;
    // Following a link out of the lecture ends the presentation too.
    if (location.hash.startsWith(lectureAddress(start.key, 'read'))) location.hash = start.addressAt(itemId);
    start = undefined;
  }, [presenting, itemId]);
}
