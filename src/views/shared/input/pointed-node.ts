/** The node that has the focus only because it was clicked. Its arrow keys still belong to the page. */
let pointed: Element | undefined;

if (typeof window !== 'undefined') {
  window.addEventListener(
    'pointerdown',
    ({ target }) => {
      // The focus returns to the node from its menu.
      if (target instanceof Element && !target.closest('.popover'))
        pointed = target.closest('[data-node]') ?? undefined;
    },
    true,
  );
  window.addEventListener('keydown', ({ key }) => key === 'Tab' && (pointed = undefined), true);
}

export const wasPointedAt = (element: Element): boolean => element === pointed;
