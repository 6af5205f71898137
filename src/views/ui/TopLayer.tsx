/** Shows overlays in front of the page, with or without the Popover API, which Safari 16 lacks. */
import { createContext, type ReactElement, type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';

const hasPopoverApi = (): boolean => 'showPopover' in HTMLElement.prototype;

/** How much to magnify overlays. The transforms around an overlay do not apply to it. */
export const OverlayScale = createContext(1);

/** Holds an overlay, which is passed to `raise` once it is mounted. */
export function TopLayer({ children }: { readonly children: ReactNode }): ReactElement {
  // An ancestor could clip or move the overlay. While a dialog is modal, it covers everything outside itself.
  const [host] = useState(() =>
    hasPopoverApi() ? undefined : ([...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body),
  );
  return host ? createPortal(children, host) : <>{children}</>;
}

/** Keeps an element in front for as long as it is in the document. */
export function raise(overlay: HTMLElement | null): void {
  if (!overlay) return;
  if (hasPopoverApi()) {
    overlay.popover = 'manual';
    if (!overlay.matches(':popover-open')) overlay.showPopover();
  } else overlay.style.zIndex = '100';
}
