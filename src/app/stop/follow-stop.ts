/** Scrolls a lesson so that the current stop can be read, and watches how much of it has been in sight. */
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { revealPicture } from '../workbench/reveal-picture.ts';
import { unreadStore } from './read-on.ts';
import { boxOf, goalAbove, MARGIN, textOfStop, textWindowOf } from './text-window.ts';
import { noteSight, type TextSeen, scrollToUnread } from './unread-text.ts';

/** After any of these the reader controls the scroll position. */
const INPUTS = ['wheel', 'touchmove', 'pointerdown', 'click', 'keydown'];
/** Room for the first folded note below the text, in px. */
const NOTE = 48;

const isOutdated = ({ target, borderBoxSize }: ResizeObserverEntry): boolean =>
  Math.abs((target as HTMLElement).offsetHeight - borderBoxSize[0]!.blockSize) > 1;

/**
 * Scrolls to the earliest block from which the text of the stop fits, preferably with the picture or the algorithm that
 * follows. A text that is too long is shown from its start. `isNewStep`: the heading belongs to it.
 */
function scrollToStop(article: Element, reading: TextSeen, isNewStep: boolean): void {
  const { scroller, top, bottom, pictureEnd } = textWindowOf(article);
  const blocks = [...article.children];
  const marked = blocks.filter((block) => block.matches('[data-current]'));
  const first = marked[0] ?? blocks.at(-1);
  if (!first) return;
  const offsetOf = (element: Element): number => boxOf(element).top - top - goalAbove(element) - MARGIN;
  const showing = (end: number) => (offset: number) => end + MARGIN - offset <= bottom + 1;
  const last = marked.at(-1) ?? first;
  const textEnd = Math.max(...[last, ...textOfStop(article)].map((part) => boxOf(part).bottom));
  const showsBlocks = showing(boxOf(last).bottom);
  const opening = offsetOf(isNewStep ? blocks[0]! : first);
  const algorithm = article.parentElement!.querySelector('.stop-algorithm');
  // A column shows as much of what follows as fits.
  const followingEnd =
    pictureEnd ??
    Math.min(algorithm ? boxOf(algorithm).bottom : boxOf(article).bottom + NOTE, opening + bottom - MARGIN);
  // A question that has been read may give way to its answer.
  const question = first.querySelector('.question-answered > .question-text');
  const answer = question && reading.get(question.textContent) === 1 ? question.nextElementSibling! : first;
  // A move or a question that waits for the reader matters more than a heading.
  const heading = article.querySelector('.your-move, .challenge, .question') ? Infinity : opening;
  const offsets = [
    // On a phone the picture stays pinned, so only the reader scrolls back to the header.
    pictureEnd === undefined ? -scroller.scrollTop : offsetOf(article.closest('.lesson-scroll')!) + MARGIN,
    ...[...blocks.slice(0, blocks.indexOf(first) + 1), answer].map(offsetOf),
    // On a phone, a stop begins right below the picture or its step's heading, so that its first sentence stays when the rest comes.
  ].filter((one) => pictureEnd === undefined || (isNewStep ? one <= heading : one >= opening));
  // In a short frame the picture scrolls with the text, and only a question may push it out of sight.
  const keepsPicture = scroller === article.closest('main') && !article.querySelector('[data-own-arrows]');
  const offset = keepsPicture
    ? offsets[0]!
    : (offsets.filter((one) => one <= opening).find(showing(Math.max(textEnd, followingEnd))) ??
      offsets.find(showing(textEnd)) ??
      [opening, ...offsets.slice(-2)].find(showsBlocks) ??
      Math.min(offsets.at(-1)!, offsetOf(boxOf(first).height > bottom - top ? answer : first)));
  scroller.scrollTo({ top: scroller.scrollTop + offset });
}

export interface FollowedStop {
  readonly isNewStep: boolean;
  /** Next would leave the text behind. */
  readonly isResting: boolean;
  /** In a challenge, a move is being drawn, and Next skips that. */
  readonly isPlaying: () => boolean;
  readonly moment: Moment;
}

/** What the picture of each lesson showed when its text last changed. */
const lastMoments = new WeakMap<TextSeen, Moment>();

/** Returns the function that ends it. */
export function followStop(
  article: Element,
  reading: TextSeen,
  { isNewStep, isResting, isPlaying, moment }: FollowedStop,
): () => void {
  let [isReadersTurn, frame, placedHeight] = [false, 0, 0];
  // Where only one of them fits, a picture that has changed comes first, and Next leads on to the text.
  const hasChanged = !isResting || lastMoments.get(reading) !== moment;
  lastMoments.set(reading, moment);
  const look = (): void => {
    // A part that is loading, or has only just come, will move the text before that can be read.
    const isFinal = !article.querySelector('[aria-busy]') && article.clientHeight === placedHeight;
    if (isResting) noteSight(article, isFinal ? reading : new Map(reading));
  };
  const place = (): void => {
    placedHeight = article.clientHeight;
    if (!isReadersTurn && !((hasChanged || isPlaying()) && revealPicture()))
      scrollToStop(article, reading, isNewStep);
    // This layout may never be painted, so it sets the button's label, but nothing counts as read yet.
    if (isResting) noteSight(article, new Map(reading));
  };
  place();
  // Panels, fonts and the algorithm can load later.
  const observer = new ResizeObserver((entries) => {
    place();
    // WebKit can report a height that the next layout corrects, which is an error unless that waits for the next frame.
    const isEarly = entries.some(isOutdated);
    if (isEarly) observer.disconnect();
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(isEarly ? observe : look);
  });
  const main = article.closest('main');
  // The bar above the picture grows when its buttons have loaded.
  const bars = main?.querySelectorAll('.figure-bar, .workbench-violations') ?? [];
  const parts = [article, article.parentElement, main, ...bars];
  const observe = (): void => parts.forEach((part) => part && observer.observe(part));
  observe();
  const listening = new AbortController();
  const options = { capture: true, passive: true, signal: listening.signal };
  for (const input of INPUTS) window.addEventListener(input, () => (isReadersTurn = true), options);
  for (const change of ['scroll', 'resize']) window.addEventListener(change, look, options);
  const readOn = (): boolean => !isPlaying() && scrollToUnread(article, reading);
  if (isResting) unreadStore.setState({ readOn });
  return () => {
    cancelAnimationFrame(frame);
    observer.disconnect();
    listening.abort();
    unreadStore.setState(unreadStore.getInitialState());
  };
}
