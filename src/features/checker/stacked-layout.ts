/** In a narrow window the figure and the checker's column are stacked, and only one of them fits on the screen. */
export function scrollToIfStacked(part: Element | null | undefined): void {
  if (matchMedia('(max-width: 820px)').matches) part?.scrollIntoView({ block: 'start' });
}
