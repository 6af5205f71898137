/** Keeps the keyboard's place when the focused control is removed or disabled. */

/** From the controls of a stop, the reader goes on with the main button. */
const STOP = '.lesson-column, .embed-words, .question, [data-step-controls]';
/** The summary's buttons are not marked, because one more key press would then skip the task. */
export const MAIN_BUTTON = '[data-step-controls] :is(button.button-primary, .lesson-end)';
/** An open question or challenge gets the focus before the main button, which would give its answer away. */
export const OPEN_PROBLEM = '[data-step-problem]';

const MESSAGE = 'button[data-message]';

const REGION = 'dialog, [role=dialog], form, section, nav, aside, main';

/** Marks a region or heading that has the focus only because a control lost it. */
const HOLDS_FOCUS = 'data-holds-focus';

/** Whether no control has the focus, so that a component which knows a better place may move it there. */
export const isFocusFree = (): boolean => document.activeElement?.matches(`body, [${HOLDS_FOCUS}]`) ?? true;

const isUsable = (element: Element): boolean => element.isConnected && !element.matches(':disabled');

export function takesFocus(element: HTMLElement | null): boolean {
  if (!element || !isUsable(element)) return false;
  if (!element.matches('a, button')) {
    const added = element.hasAttribute('tabindex') ? [HOLDS_FOCUS] : [HOLDS_FOCUS, 'tabindex'];
    for (const name of added) element.setAttribute(name, '-1');
    const release = (): void => {
      // Switching to another window blurs it too.
      if (document.activeElement === element) return;
      element.removeEventListener('blur', release);
      for (const name of added) element.removeAttribute(name);
    };
    element.addEventListener('blur', release);
    element.focus({ preventScroll: true });
    // An inert or hidden element refuses the focus, and so never blurs.
    release();
  } else element.focus({ preventScroll: true });
  return document.activeElement === element;
}

/** A `ref` for the heading of a part that loads after its page, so that a screen reader starts there. */
export function takeHeldFocus(heading: HTMLElement | null): void {
  if (document.activeElement?.hasAttribute(HOLDS_FOCUS)) takesFocus(heading);
}

/** Moves lost focus to the part marked `data-keeps-focus` in which the reader works, to the stop's main button, or else to the nearest region. Returns a function that ends this. */
export function keepFocus(): () => void {
  /** The element that was focused last, and the ancestors that it had then. */
  let path: readonly HTMLElement[] = [];
  let isPressed = false;
  const note = (event: Event): void => {
    isPressed = event.type === 'keydown';
    path = event.composedPath().filter((target): target is HTMLElement => target instanceof Element);
  };
  const observer = new MutationObserver(() => {
    const [last] = path;
    if (!last) return;
    const isFocused = document.activeElement === last;
    if (isUsable(last) && isFocused) return;
    // The user has left it. Above all, a frame must not take the focus from its host.
    if (
      isUsable(last) ||
      !(isFocused || isFocusFree()) ||
      (window !== window.parent && !document.hasFocus())
    ) {
      path = [];
      return;
    }
    // Whoever delivers a message by key goes on with the next, or else with the nodes.
    const figure =
      isPressed && last.matches(MESSAGE) ? path.find((one) => one.matches('.figure-main')) : undefined;
    // While the next page loads there is no such place, and a later change tries again.
    [
      ...[MESSAGE, '[data-node][tabindex="0"]'].map(
        (next) => figure?.querySelector<HTMLElement>(next) ?? null,
      ),
      ...path.filter((element) => element.matches('[data-keeps-focus]')),
      path.some((element) => element.matches(STOP))
        ? document.querySelector<HTMLElement>(`${OPEN_PROBLEM},${MAIN_BUTTON}`)
        : null,
      ...path.filter((element) => element.matches(REGION)),
      document.querySelector<HTMLElement>('main h1'),
      document.querySelector('main'),
    ].some(takesFocus);
  });
  document.addEventListener('focusin', note);
  // A control that was focused while its window was inactive got no focus event.
  document.addEventListener('keydown', note, true);
  observer.observe(document.body, {
    subtree: true,
    childList: true,
    attributes: true,
    attributeFilter: ['disabled'],
  });
  return () => {
    document.removeEventListener('focusin', note);
    document.removeEventListener('keydown', note, true);
    observer.disconnect();
  };
}
