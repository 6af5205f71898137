/** Scrolls an element into view within its panel. `scrollIntoView` would also move the page, and with it the figure. */
export function scrollWithin(element: Element): void {
  let panel = element.parentElement;
  while (panel && !/auto|scroll/.test(getComputedStyle(panel).overflowY)) panel = panel.parentElement;
  if (!panel || panel === document.documentElement || panel === document.body) return;
  const [inner, outer] = [element.getBoundingClientRect(), panel.getBoundingClientRect()];
  // An element that is taller than the panel shows its top.
  panel.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
}
