/** Chooses a handful of demonstrations for a whole deck, each after the slide that fits it best. */
import type { Demo } from '../../../../course/lesson/course/demo.ts';
import { type PageText, phraseOf, type Slide, slidesOf } from './slides.ts';
import { isProtocolTopic, topicsOf } from './topics.ts';

export interface Placement {
  readonly demo: Demo;
  /** The index of the page that it follows. */
  readonly after: number;
}

const MAX_SUGGESTIONS = 6;

/** Each phrase on a slide scores a point. Within the slides on a protocol, fewer points identify a subject. */
const minScoreOf = ({ topic }: Demo): number => (isProtocolTopic(topic) ? 4 : 6);

/** One word in a title, such as “Liveness”, is not enough by itself. */
const titleScoreOf = (name: string): number => (name.trim().includes(' ') ? 5 : 3.5);

/** Like the title page, such a slide mentions everything, and teaches none of it. */
const OVERVIEWS =
  'outline, agenda, roadmap, contents, today, summary, conclusion, takeaways, references, further reading, required reading'
    .split(', ')
    .map(phraseOf);

function scorerOf(demo: Demo): (slide: Slide) => number {
  const [names, phrases] = [demo.names.map(phraseOf), demo.phrases.map(phraseOf)];
  return ({ title, text }) =>
    Math.max(
      ...names.map((name) => (title.includes(name) ? titleScoreOf(name) : Number(text.includes(name)))),
    ) + phrases.filter((phrase) => text.includes(phrase) || title.includes(phrase)).length;
}

/** In the order of the deck. A slide gets at most one, and only one of the protocol that it is about. */
export function suggestDemos(pages: readonly PageText[], demos: readonly Demo[]): readonly Placement[] {
  const slides = slidesOf(pages);
  const topics = topicsOf(slides);
  const candidates = demos.flatMap((demo) => {
    const scoreOf = scorerOf(demo);
    return slides
      .filter((_, i) => (isProtocolTopic(demo.topic) ? topics[i] === demo.topic : topics[i] !== undefined))
      .filter(({ title, last }) => last > 0 && !OVERVIEWS.some((word) => title.includes(word)))
      .map((slide) => ({ demo, after: slide.last, score: scoreOf(slide) }))
      .filter(({ score }) => score >= minScoreOf(demo));
  });
  const chosen: Placement[] = [];
  // Of equal slides the later wins, because by then the class has heard both.
  for (const { demo, after } of candidates.sort((a, b) => b.score - a.score || b.after - a.after))
    if (!chosen.some((one) => one.demo === demo || one.after === after)) chosen.push({ demo, after });
  return chosen.slice(0, MAX_SUGGESTIONS).sort((a, b) => a.after - b.after);
}
