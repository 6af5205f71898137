/** Remembers which text has been on screen, and scrolls to the rest. */
import { prefersReducedMotion } from '../../views/ui/reduced-motion.ts';
import { unreadStore } from './read-on.ts';
import { boxOf, goalAbove, MARGIN, textOfStop, textWindowOf } from './text-window.ts';

/** This many px at the edge of a piece hold no letters. */
const SLACK = 4;
/** About one line, in px, which stays in sight when a long piece scrolls on. */
const OVERLAP = 32;

/** The fraction of each piece that has been on screen, from its start. A piece whose words change is a new one. */
export type TextSeen = Map<string, number>;

/** Notes what is in sight after scrolling by `offset` px, and returns the first piece that is still unread. */
export function noteSight(article: Element, reading: TextSeen, offset = 0): Element | undefined {
  const { top, bottom } = textWindowOf(article);
  const unread = textOfStop(article).filter((piece) => {
    const { y, height } = boxOf(piece);
    let read = (reading.get(piece.textContent) ?? 0) * height;
    // A pinned goal stays where it is.
    const start = piece.closest('.pinned-goal') ? top : top + goalAbove(piece) + offset;
    if (y + read + SLACK >= start) read = Math.max(read, bottom + offset - y);
    reading.set(piece.textContent, read + SLACK >= height ? 1 : read / height);
    return read + SLACK < height;
  });
  // Where there is no room for a line, scrolling would show nothing.
  const first = bottom - top > 2 * OVERLAP ? unread[0] : undefined;
  unreadStore.setState({ hasUnread: first !== undefined });
  return first;
}

/** Scrolls by at most one window, and returns whether anything was unread. */
export function scrollToUnread(article: Element, reading: TextSeen): boolean {
  const piece = noteSight(article, reading);
  if (!piece) return false;
  const { scroller, top: edge, bottom } = textWindowOf(article);
  const top = edge + goalAbove(piece);
  const { y, height } = boxOf(piece);
  const read = height + MARGIN > bottom - top ? reading.get(piece.textContent)! * height - OVERLAP : 0;
  const toStart = y + Math.max(0, read) - MARGIN - top;
  const toEnd = boxOf(textOfStop(article).at(-1)!).bottom + 4 * MARGIN - bottom;
  const offset = Math.min(toStart, Math.max(0, toEnd));
  noteSight(article, reading, offset);
  scroller.scrollTo({
    top: scroller.scrollTop + offset,
    behavior: prefersReducedMotion() ? 'instant' : 'smooth',
  });
  return true;
}
