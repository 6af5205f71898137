/** The node, log entry or answer that has the focus only because it was clicked. Its arrow keys still belong to the page. */
let pointed: Element | undefined;

const POINTABLE = '[data-node], [data-entry], [role=radio], [role=checkbox]';

if (typeof window !== 'undefined') {
  window.addEventListener(
    'pointerdown',
    ({ target }) => {
      // The focus returns from its menu.
      if (target instanceof Element && !target.closest('.popover'))
        pointed = target.closest(POINTABLE) ?? undefined;
    },
    true,
  );
  window.addEventListener('keydown', ({ key }) => key === 'Tab' && (pointed = undefined), true);
}

export const wasPointedAt = (element: Element): boolean => element === pointed;

const OWN_ARROWS =
  '[role=slider], [role=radiogroup], [role=radio], [role=menu], [role=grid], [data-own-arrows], input[type=range], input[type=radio]';

/** Whether the key moves within the focused control, and so is not for the page. */
export const movesWithin = (control: Element, key: string): boolean =>
  /^Arrow|^Home$|^End$/.test(key) && control.closest(OWN_ARROWS) !== null && !wasPointedAt(control);
