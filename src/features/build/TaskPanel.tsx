/** A stage's brief, with its hints and its reference solution on request. */
import { type ReactElement, type ReactNode } from 'react';
import { course } from 'virtual:course';
import type { BuildExercise } from './logic/exercise.ts';
import { withStubs } from './logic/staged-source.ts';
import { lessonsOf } from '../../course/lesson/course/order.ts';
import { Button } from '../../views/ui/Button.tsx';
import { offersReferences } from './references.ts';
import { type Offer, referenceOffer } from './work/OfferedCodeDialog.tsx';

const withCode = (text: string): ReactNode =>
  text.split('`').map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part));

interface Props {
  readonly exercise: BuildExercise;
  /** Counted from 1. */
  readonly stage: number;
  /** The stage before this one has not been passed. */
  readonly isAhead: boolean;
  /** How many hints are open. */
  readonly shown: number;
  readonly onHint: () => void;
  readonly onOffer: (offer: Offer) => void;
  /** Goes to the first function that is marked for this stage, if there is one. */
  readonly onBegin: (() => void) | undefined;
}

export function TaskPanel({
  exercise: { id: exercise, stages },
  stage,
  isAhead,
  shown,
  onHint,
  onOffer,
  onBegin,
}: Props): ReactElement {
  const { heading, brief, tasks, hints, lesson, reference } = stages[stage - 1]!;
  const offer = (number: number, code: string): void => onOffer(referenceOffer(number, code));
  // The button stays when nothing is left to show, so that it keeps the focus.
  const [label, onClick] =
    shown < hints.length
      ? [`Show hint ${shown + 1} of ${hints.length}`, onHint]
      : offersReferences()
        ? ['Show the reference solution', () => offer(stage, reference)]
        : ['No more hints', undefined];
  return (
    <div className="build-sheet build-task">
      <p className="label">{`Stage ${stage} of ${stages.length}`}</p>
      <h1>{heading}</h1>
      <p>{withCode(brief)}</p>
      <ul>
        {tasks.map((task) => (
          <li key={task}>{withCode(task)}</li>
        ))}
      </ul>
      {isAhead && (
        <p className="aside">
          {`This builds on stage ${stage - 1}, which you have not passed yet. `}
          {offersReferences() && (
            <button
              type="button"
              className="build-link"
              onClick={() => offer(stage - 1, withStubs(stages[stage - 2]!.reference, [stages[stage - 1]!]))}
            >
              Start from its reference solution
            </button>
          )}
        </p>
      )}
      <p className="aside">
        Lesson: <a href={`#/lesson/${lesson}`}>{lessonsOf(course).find(({ id }) => id === lesson)?.title}</a>
      </p>
      <div aria-live="polite">
        {hints.slice(0, shown).map((hint, i) => (
          <p key={hint} className="build-hint">
            <b>{`Hint ${i + 1}.`}</b> {withCode(hint)}
          </p>
        ))}
      </div>
      <p className="flow">
        {onBegin && <Button onClick={onBegin}>Go to this stage’s code</Button>}
        <Button aria-disabled={!onClick || undefined} onClick={onClick}>
          {label}
        </Button>
      </p>
      {exercise === 'raft' && stage === 1 && (
        <p className="aside">
          Already writing Raft in Go for a course? <a href="#/recording">Check your own Raft</a>.
        </p>
      )}
    </div>
  );
}
