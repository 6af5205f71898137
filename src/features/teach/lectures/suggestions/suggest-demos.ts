/** Chooses a handful of demonstrations for a whole deck, each after the slide that fits it best, or before the slide that answers its challenge. */
import { type Demo, hasChallenge } from '../../../../course/lesson/course/demo.ts';
import { type PageText, phraseOf, type Slide, slidesOf } from './slides.ts';
import { isProtocolTopic, teachesFoundations, topicsOf } from './topics.ts';

export interface Placement {
  readonly demo: Demo;
  /** The index of the page that it follows. */
  readonly after: number;
}

const MAX_SUGGESTIONS = 6;

/** Each phrase on a slide scores a point. Within the slides on a protocol, fewer points identify a subject. */
const MIN_SCORE = { ownTopic: 4, elsewhere: 6 };

/** Their demonstrations need no knowledge of a protocol. */
const BASIC_TOPICS = ['foundations', 'quorums'];

/** What a slide on `slideTopic` must score for a demonstration. */
function minScoreOf({ topic }: Demo, slideTopic: string | undefined, isOnFoundations: boolean): number {
  if (topic === slideTopic) return MIN_SCORE.ownTopic;
  const fits =
    slideTopic === undefined ? isOnFoundations && BASIC_TOPICS.includes(topic) : !isProtocolTopic(topic);
  return fits ? MIN_SCORE.elsewhere : Infinity;
}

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

/** A slide that names this many subjects lists the parts of a protocol, before the class can know what they mean. */
const MIN_LISTED = 3;

const isListing = ({ title, text }: Slide, demos: readonly Demo[]): boolean =>
  OVERVIEWS.some((word) => title.includes(word)) ||
  demos.filter(({ names }) => names.some((name) => text.includes(phraseOf(name)))).length >= MIN_LISTED;

/** The index of the first slide that answers a challenge. The slide on its subject, `best`, always does. */
function firstAnswer(
  demo: Demo,
  slides: readonly Slide[],
  best: number,
  mayAnswer: (index: number) => boolean,
): number {
  const phrases = demo.givesAway?.map(phraseOf) ?? [];
  return slides.findIndex(
    ({ title, text }, i) =>
      i === best ||
      (phrases.some((phrase) => title.includes(phrase) || text.includes(phrase)) && mayAnswer(i)),
  );
}

/** In the order of the deck. A slide gets at most one, and none of another protocol than it is about. */
export function suggestDemos(pages: readonly PageText[], demos: readonly Demo[]): readonly Placement[] {
  const slides = slidesOf(pages);
  const topics = topicsOf(slides);
  const isOnFoundations = teachesFoundations(slides);
  const candidates = demos.flatMap((demo) => {
    const scoreOf = scorerOf(demo);
    return slides.flatMap((slide, i) => {
      const { title, last } = slide;
      if (last === 0 || OVERVIEWS.some((word) => title.includes(word))) return [];
      const score = scoreOf(slide);
      return score >= minScoreOf(demo, topics[i], isOnFoundations) ? { demo, best: i, score } : [];
    });
  });
  const chosen: typeof candidates = [];
  // Of equal slides the later wins, because by then the class has heard both.
  for (const next of candidates.sort((a, b) => b.score - a.score || b.best - a.best))
    if (!chosen.some(({ demo, best }) => demo === next.demo || best === next.best)) chosen.push(next);
  return chosen
    .slice(0, MAX_SUGGESTIONS)
    .sort((a, b) => a.best - b.best)
    .map(({ demo, best }) => {
      const related = demos.filter(({ topic }) => topic === demo.topic);
      const mayAnswer = (i: number): boolean =>
        i > 0 && topics[i] === topics[best] && !isListing(slides[i]!, related);
      const follows = hasChallenge(demo) ? firstAnswer(demo, slides, best, mayAnswer) - 1 : best;
      return { demo, after: slides[follows]?.last ?? 0 };
    })
    .sort((a, b) => a.after - b.after);
}
