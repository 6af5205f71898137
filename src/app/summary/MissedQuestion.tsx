/** Reviews a missed question: the student's answer beside the correct one, each with its figure if a run shows it. */
import { type ReactElement, useMemo, useRef } from 'react';
import { latest } from '../../simulator/drivers/run.ts';
import { optionRun } from '../../course/lesson/playback/option-run.ts';
import { type Option, plain, quotedIn, type Step } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { marksOf } from '../../views/shared/subject/marks.ts';
import { useSize } from '../../views/shared/drawing/size.ts';
import type { Question } from '../../course/lesson/questions.ts';
import { InlineText } from '../stop/ProseView.tsx';
import { Still } from '../workbench/Still.tsx';
import { Explanation } from '../stop/Question.tsx';
import { NETWORK_ALONE, type StillView } from '../workbench/figure-view.ts';
import { Feedback } from '../stop/Feedback.tsx';
import { hideMarks } from '../../playback/player/hide-marks.ts';

/** The height at which figures are laid out, in CSS px. */
const DRAWN_HEIGHT = 266;

/** The padding in CSS px. Must match summary.css. */
const PADDING = 8;

export function MissedQuestion({
  lessonPlayer,
  question: asked,
  picked,
}: {
  readonly lessonPlayer: LessonPlayer;
  readonly question: Question;
  readonly picked: readonly number[];
}): ReactElement {
  const { options, question } = asked.prediction;
  const chosen = picked.flatMap((i) => options[i] ?? []);
  const wrong = chosen.find(({ right }) => !right);
  const right = options.filter((option) => option.right);
  const { playback, lesson, script } = lessonPlayer;
  const step = lesson.steps[asked.step]!;
  const protocol = useMemo(() => hideMarks(script.own.protocol, step.hidden), [script, step]);
  const answering = playback.stops.find(
    (stop) => stop.step === asked.step && stop.answers.includes(asked.block),
  );
  const [correct] = right;
  const [world, branched] = useMemo(
    () =>
      [wrong, correct].map((option): StillView | undefined => {
        const run = option && optionRun(protocol, playback, asked, option);
        return run && { run, index: latest(run).index };
      }),
    [protocol, playback, asked, wrong, correct],
  );
  const truth = answering &&
    correct?.claim && {
      run: { protocol, branch: playback.branch },
      index: answering.to,
    };
  return (
    <article className="missed">
      <h3>
        <InlineText text={question} />
      </h3>
      <div className="missed-both">
        {chosen.length > 0 && (
          <Side
            kind="chosen"
            says="Your answer"
            options={chosen}
            step={step}
            picture={world}
            because={
              world && wrong?.possible ? (
                <Feedback label="Possible" text={wrong.possible.condition} lang={lesson.lang} />
              ) : (
                wrong?.because && <Feedback label="Why not" text={wrong.because} lang={lesson.lang} />
              )
            }
          />
        )}
        <Side kind="true" says="Correct answer" options={right} step={step} picture={branched ?? truth} />
      </div>
      <p className="aside">
        <Explanation {...asked.prediction} />
      </p>
    </article>
  );
}

function Side({
  kind,
  says,
  options,
  step,
  picture,
  because,
}: {
  readonly kind: 'chosen' | 'true';
  readonly says: string;
  readonly options: readonly Option[];
  readonly step: Step;
  readonly picture: StillView | undefined;
  readonly because?: ReactElement | undefined;
}): ReactElement {
  const text = options.flatMap((option) => option.text);
  const side = useRef<HTMLElement>(null);
  const width = useSize(side)?.width;
  const ids = picture?.run.branch.moments[0]!.world.setup.cluster.ids ?? [];
  const marks = marksOf(plain(text), quotedIn([{ kind: 'paragraph', text }]), ids);
  return (
    <figure className={`missed-side missed-${kind}`} ref={side}>
      <figcaption>
        <span lang="en">{`${says}: `}</span>
        <b>{options.map((option) => plain(option.text)).join(' · ')}</b>
      </figcaption>
      {picture && width !== undefined && (
        <Still
          view={{ ...picture, marks, show: NETWORK_ALONE, viewpoint: step.viewpoint }}
          width={width - 2 * PADDING}
          drawn={{ height: DRAWN_HEIGHT }}
        />
      )}
      {because && <p className="missed-because">{because}</p>}
    </figure>
  );
}
