/** A lesson's own page: its opening question with its key figure, and then the article. */
import { type ReactElement } from 'react';
import { course } from 'virtual:course';
import { lessonsOf } from '../../lesson/course/order.ts';
import { type Block, type Lesson, plainProse, type Prose } from '../../lesson/lesson.ts';
import { type LessonStop, picturedStop } from '../../lesson/stops.ts';
import { rootOf, type StaticPage } from '../../links/static-page.ts';
import { endOf } from '../course/open-lesson.ts';
import { entryHref } from '../glossary/glossary.ts';
import { type TermLinkProps, termRenderer } from '../glossary/TermLink.tsx';
import { ArticleBlock } from '../reference/article/ArticleBlock.tsx';
import { ArticleIntro } from '../reference/article/ArticleIntro.tsx';
import { asksQuestion } from '../reference/article/passage-figures.ts';
import { blocksOf, captionOf, framesOf, passagesOf } from '../reference/article/passages.ts';
import { stepHref } from '../reference/step-link.ts';
import { TermsContext } from '../stop/LinkedTerms.tsx';
import { InlineText, ProseView } from '../stop/ProseView.tsx';
import { descriptionOf, markupOf } from './markup.tsx';
import type { PlayedLesson } from './played-lesson.ts';
import { previewOf } from './preview.tsx';
import { StaticFigure } from './StaticFigure.tsx';

const BUTTON = 'button button-default button-medium';

const pathOf = ({ id }: Lesson): string => `learn/${id}/`;

/** The passage that the lesson starts with. Undefined if it starts with a question or a note. */
function openingOf({ steps }: Lesson): Extract<Block, { kind: 'prose' }> | undefined {
  const first = steps[0]?.blocks.find(
    (block) =>
      block.kind === 'prose' ||
      block.kind === 'predict' ||
      (block.kind === 'note' && block.note !== 'speaker'),
  );
  return first?.kind === 'prose' ? first : undefined;
}

/** The first paragraph, with the list that it introduces. */
const leadOf = (prose: Prose): Prose => prose.slice(0, prose[1]?.kind === 'list' ? 2 : 1);

const playHref = (lesson: Lesson, { step, stopNumber }: LessonStop): string =>
  rootOf(pathOf(lesson)) + stepHref(lesson, lesson.steps[step]!, stopNumber);

const runsOf = ({ lesson, runs }: PlayedLesson, { step }: LessonStop): PlayedLesson['runs'] =>
  lesson.steps[step]!.hidesBeside ? runs.slice(0, 1) : runs;

const passageClass = (played: PlayedLesson, stop: LessonStop): string =>
  runsOf(played, stop).length > 1 &&
  picturedStop(played.lesson.steps[stop.step]!, played.stops, stop).figure?.focus !== 'argument'
    ? 'article-passage article-pair'
    : 'article-passage';

const PlainTermLink = ({ meanings, children }: TermLinkProps): ReactElement => (
  <a className="term-link" href={entryHref(meanings[0]!)} title={meanings[0]!.means}>
    {children}
  </a>
);

/** A block without the paragraph that the top of the page shows. */
const remainderOf = (block: Block, lesson: Lesson): Block => {
  const opening = openingOf(lesson);
  return block === opening ? { ...opening, prose: opening.prose.slice(leadOf(opening.prose).length) } : block;
};

/**
 * The stop whose figure heads the page. Unless the author chose a cover, it is the moment that the opening paragraph
 * describes, because a later figure could contradict the text.
 */
function headStop({ lesson, stops, keyStop }: PlayedLesson): LessonStop {
  const opening = openingOf(lesson);
  if (!opening || lesson.steps[keyStop.step]!.isCover) return keyStop;
  const own = stops.find(({ step, blocks }) =>
    lesson.steps[step]!.blocks.slice(...blocks).includes(opening),
  )!;
  // The stop's actions belong to the last paragraph before them.
  const { blocks } = lesson.steps[own.step]!;
  const next = blocks.slice(blocks.indexOf(opening) + 1).find(({ kind }) => kind !== 'note');
  if (next?.kind !== 'prose' && leadOf(opening.prose).length === opening.prose.length) return own;
  return {
    ...own,
    blocks: [own.blocks[0], blocks.indexOf(opening) + 1],
    to: own.from,
    ...(own.beside && { beside: { ...own.beside, to: own.beside.from } }),
  };
}

function Opening(played: PlayedLesson): ReactElement {
  const { lesson } = played;
  const shown = headStop(played);
  const stops = played.stops.map((stop) =>
    stop.step === shown.step && stop.stopNumber === shown.stopNumber ? shown : stop,
  );
  const opening = openingOf(lesson);
  const runs = runsOf(played, shown);
  const place = `step ${shown.step + 1}`;
  return (
    <div className={`${passageClass(played, shown)} static-opening`}>
      <div className="article-text">
        <h1>{lesson.title}</h1>
        {opening && <ProseView prose={leadOf(opening.prose)} />}
        <p className="reference-tools flow" lang="en">
          <a className="button button-primary button-large static-play" href={playHref(lesson, stops[0]!)}>
            Play the lesson
          </a>
          <span className="aside static-play">{lesson.minutes} minutes, or read it below.</span>
          <span className="aside static-no-script">
            The whole lesson is below. Turn on JavaScript to play its figures.
          </span>
        </p>
      </div>
      <StaticFigure
        {...{ lesson, runs, stops, shown }}
        number={`from ${place}`}
        hidesHints={asksQuestion(lesson, [shown])}
        caption={
          shown.step === 0 && shown.stopNumber === 0
            ? 'Where the lesson starts'
            : `Later, in ${place}: ${lesson.steps[shown.step]!.title}`
        }
        href={playHref(lesson, shown)}
      />
    </div>
  );
}

function StepSection({
  played,
  index,
}: {
  readonly played: PlayedLesson;
  readonly index: number;
}): ReactElement {
  const { lesson } = played;
  const step = lesson.steps[index]!;
  return (
    <section>
      <h2 id={`step-${step.id}`}>
        {index + 1}. {step.title}
      </h2>
      {passagesOf(
        step,
        played.stops.filter((stop) => stop.step === index),
      ).map((stops, j, { length }) => {
        const shown = framesOf(step, stops).at(-1)!;
        const runs = runsOf(played, shown);
        const number = length > 1 ? `${index + 1}.${j + 1}` : `${index + 1}`;
        const caption = captionOf(step, stops, j === length - 1, false);
        return (
          <div key={j} className={passageClass(played, shown)}>
            <div className="article-text">
              {stops
                .flatMap((stop) => blocksOf(step, stop, stops))
                .map((block, i) => (
                  <ArticleBlock key={i} block={remainderOf(block, lesson)} withAnswers={false} />
                ))}
            </div>
            <StaticFigure
              {...{ lesson, runs, stops, shown, number }}
              hidesHints={asksQuestion(lesson, stops)}
              caption={`Fig. ${number}. ${caption}`}
              href={playHref(lesson, shown)}
            />
          </div>
        );
      })}
    </section>
  );
}

function Ending({ lesson, runs }: PlayedLesson): ReactElement {
  const cards = lessonsOf(course);
  const next = cards[cards.findIndex(({ id }) => id === lesson.id) + 1];
  return (
    <section>
      {lesson.task && (
        <>
          <h2 lang="en">Task</h2>
          <p className="reference-lead">
            <InlineText text={lesson.task.text} /> <InlineText text={lesson.task.more} />
          </p>
        </>
      )}
      <p className="reference-tools flow" lang="en">
        <a className={`${BUTTON} static-play`} href={endOf(lesson)}>
          {lesson.task ? 'Try the task' : 'Lesson summary'}
        </a>
        <a className={BUTTON} href={`#/reference/${runs[0]!.protocol.id}`}>
          Protocol summary
        </a>
      </p>
      {next && (
        <p className="reference-lead" lang="en">
          Next lesson: <a href={`#/lesson/${next.id}`}>{next.title}</a>
        </p>
      )}
    </section>
  );
}

export function lessonPage(played: PlayedLesson): StaticPage {
  const { lesson } = played;
  const path = pathOf(lesson);
  const opening = openingOf(lesson);
  const topic = course.topics.find(({ lessons }) => lessons.some(({ id }) => id === lesson.id))!;
  return {
    path,
    title: `${lesson.title} · ${topic.title} · Parley`,
    description: descriptionOf(
      opening ? plainProse(opening.prose) : lesson.objectives.join(' ') || lesson.title,
    ),
    lang: lesson.lang,
    preview: previewOf(lesson.title, topic.title, played),
    body: markupOf(
      path,
      <TermsContext value={termRenderer(lesson, PlainTermLink)}>
        <Opening {...played} />
        <ArticleIntro lesson={lesson} linkTo={({ id }) => ({ href: `#step-${id}` })} />
        {lesson.steps.map(({ id }, index) => (
          <StepSection key={id} played={played} index={index} />
        ))}
        <Ending {...played} />
      </TermsContext>,
    ),
  };
}
