/** A whole lesson as one scrolling page, with its figures, notes and answers. */
import { type ReactElement, useMemo, useState } from 'react';
import type { Run } from '../../../drivers/run.ts';
import type { Lesson } from '../../../lesson/lesson.ts';
import { playLesson } from '../../../lesson/playback/playback.ts';
import type { LessonStop } from '../../../lesson/stops.ts';
import { Button } from '../../../ui/Button.tsx';
import { LinkedTerms } from '../../stop/LinkedTerms.tsx';
import type { LoadedLesson } from '../../course/loaded-lesson.ts';
import { endOf, unknownStepWarning } from '../../course/open-lesson.ts';
import { InlineText } from '../../stop/ProseView.tsx';
import { type RouteOf, writeRoute } from '../../../links/route.ts';
import { jumpTo, ReferenceLayout } from '../ReferenceLayout.tsx';
import { stepHref } from '../step-link.ts';
import { ArticleBlock } from './ArticleBlock.tsx';
import { ArticleIntro } from './ArticleIntro.tsx';
import { ArticleFigure } from './ArticleFigure.tsx';
import { blocksOf, captionOf, framesOf, passagesOf } from './passages.ts';
import { asksQuestion, figuresOf } from './passage-figures.ts';
import './article.css';

const BUTTON = 'button button-default button-medium';

export function ArticlePage({
  lesson,
  protocol,
  beside,
  route: { step: wanted },
}: LoadedLesson & { readonly route: RouteOf<'article'> }): ReactElement {
  const [played] = useState(() => playLesson(lesson, protocol, beside?.protocol));
  const [withAnswers, setWithAnswers] = useState(false);
  const runs = [{ protocol, branch: played.branch }, ...(played.beside ? [played.beside] : [])];
  const { id, title, lang, steps, task } = lesson;
  const isKnown = steps.some((step) => step.id === wanted);
  return (
    <ReferenceLayout title={title} kind="Article" lang={lang} target={isKnown ? `step-${wanted}` : undefined}>
      {wanted !== undefined && !isKnown && <p role="alert">{unknownStepWarning(wanted.slice(0, 40))}</p>}
      <p className="reference-tools flow" lang="en">
        <a className="button button-primary button-medium" href={writeRoute({ page: 'lesson', lesson: id })}>
          Play the lesson
        </a>
        <Button onClick={() => setWithAnswers(!withAnswers)}>
          {withAnswers ? 'Hide answers' : 'Show all answers'}
        </Button>
        <a className={BUTTON} href={writeRoute({ page: 'handout', lesson: id, notes: false, seen: false })}>
          Printable handout
        </a>
        <a className={BUTTON} href={`#/reference/${protocol.id}`}>
          Protocol summary
        </a>
      </p>
      <ArticleIntro
        lesson={lesson}
        linkTo={(step) => ({
          href: writeRoute({ page: 'article', lesson: id, step: step.id }),
          onClick(event) {
            if (event.ctrlKey || event.metaKey || event.shiftKey) return;
            event.preventDefault();
            history.replaceState(null, '', event.currentTarget.hash);
            jumpTo(`step-${step.id}`);
          },
        })}
      />
      <LinkedTerms lesson={lesson}>
        {steps.map((step, i) => (
          <section key={step.id}>
            <h2 id={`step-${step.id}`} tabIndex={-1}>
              {i + 1}. {step.title}
            </h2>
            {passagesOf(
              step,
              played.stops.filter((stop) => stop.step === i),
            ).map((stops, j, { length }) => (
              <Passage
                key={j}
                {...{ lesson, stops, withAnswers }}
                runs={step.hidesBeside ? runs.slice(0, 1) : runs}
                number={length > 1 ? `${i + 1}.${j + 1}` : `${i + 1}`}
                caption={captionOf(step, stops, j === length - 1, withAnswers)}
              />
            ))}
          </section>
        ))}
      </LinkedTerms>
      <section>
        {task && (
          <>
            <h2 lang="en">Task</h2>
            <p className="reference-lead">
              <InlineText text={task.text} /> <InlineText text={task.more} />
            </p>
          </>
        )}
        <p className="reference-tools flow" lang="en">
          <a className={BUTTON} href={endOf(lesson)}>
            {task ? 'Try the task' : 'Lesson summary'}
          </a>
          <a className={BUTTON} href="#/">
            All lessons
          </a>
        </p>
      </section>
    </ReferenceLayout>
  );
}

interface PassageProps {
  readonly lesson: Lesson;
  readonly runs: readonly Run[];
  readonly stops: readonly LessonStop[];
  readonly number: string;
  readonly caption: string;
  readonly withAnswers: boolean;
}

/** Text beside a figure of where it ends. Numbered buttons show the earlier moments that the text describes. */
function Passage({ lesson, runs, stops, number, caption, withAnswers }: PassageProps): ReactElement {
  const step = lesson.steps[stops[0]!.step]!;
  const frames = framesOf(step, stops);
  const [shown, setShown] = useState(frames.at(-1)!);
  const hidesHints = !withAnswers && asksQuestion(lesson, stops);
  const figures = useMemo(
    () => figuresOf({ lesson, runs, stops, shown, number, hidesHints }),
    [lesson, runs, stops, shown, number, hidesHints],
  );
  return (
    <div className={figures.length > 1 ? 'article-passage article-pair' : 'article-passage'}>
      <div className="article-text">
        {stops.map((stop) => (
          <div
            key={stop.stopNumber}
            data-frame={frames.length > 1 && frames.includes(stop) ? frames.indexOf(stop) + 1 : undefined}
            data-shown={stop === shown || undefined}
          >
            {(withAnswers ? step.blocks.slice(...stop.blocks) : blocksOf(step, stop, stops)).map(
              (block, i) => (
                <ArticleBlock key={i} block={block} withAnswers={withAnswers} />
              ),
            )}
          </div>
        ))}
      </div>
      <figure data-asking={hidesHints || undefined}>
        {figures.map((figure, side) => (
          <ArticleFigure key={side} {...figure} />
        ))}
        <figcaption className="flow">
          <span className="aside">
            Fig. {number}. {caption}
          </span>
          {frames.length > 1 &&
            frames.map((frame, i) => (
              <button
                key={i}
                type="button"
                aria-label={`Moment ${i + 1} of figure ${number}`}
                aria-pressed={frame === shown}
                onClick={() => setShown(frame)}
              >
                {i + 1}
              </button>
            ))}
          <a href={stepHref(lesson, step, shown.stopNumber)} lang="en">
            Open in the lesson
          </a>
        </figcaption>
      </figure>
    </div>
  );
}
