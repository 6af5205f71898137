/** The presenter view's text, notes, answer, common questions and timer. */
import { type ReactElement, use, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { isPoll, isStudyNote, plain, plainProse, type Prediction } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { stopView } from '../../playback/player/stop-view.ts';
import { Button, IconButton } from '../../views/ui/Button.tsx';
import { InlineText, ProseView } from '../stop/ProseView.tsx';
import { recall, remember } from '../shell/local-storage.ts';
import { elapsed, type PresentationStore, toggleStopwatch } from './presentation.ts';
import { clockText, paceAt } from './pace.ts';
import { EditionNote } from '../stop/EditionNote.tsx';
import { Explanation } from '../stop/Question.tsx';
import { NOTE_LABELS } from '../stop/StepNotes.tsx';
import { plannedBudgets } from '../../course/lesson/budgets.ts';
import { SequenceContext, sequenceOf } from './sequence.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { useShownExplanation } from '../workbench/shown-explanation.ts';
import type { Player } from '../../playback/player/player.ts';
import { phoneSeconds } from '../../course/lesson/teaching-time.ts';
import { PhoneVotingContext } from './phone-voting.ts';
import { ChallengeNotes } from './ChallengeNotes.tsx';
import { FaultsToTry } from './FaultsToTry.tsx';

const SIZES = [16, 19, 22, 26, 30] as const;
const isSize = (value: unknown): value is number => SIZES.some((size) => size === value);

export interface SpeakerNotesProps {
  readonly lessonPlayer: LessonPlayer;
  readonly presentation: PresentationStore;
}

export function SpeakerNotes({ lessonPlayer, presentation }: SpeakerNotesProps): ReactElement {
  const { stopIndex } = useStore(lessonPlayer.store);
  const [size, setSize] = useState(() => recall('notes-size', isSize) ?? 19);
  const here = lessonPlayer.playback.stops[stopIndex]!;
  const step = lessonPlayer.lesson.steps[here.step]!;
  const question = [here.asks, ...here.answers].flatMap((i): readonly Prediction[] => {
    const block = i === undefined ? undefined : step.blocks[i];
    return block?.kind === 'predict' && !isPoll(block) ? [block] : [];
  })[0];
  const notes = step.blocks.flatMap((block, i) =>
    block.kind === 'note' && block.note !== 'key' ? [{ block, i }] : [],
  );
  const noteOf = ({ block, i }: (typeof notes)[number]): ReactElement => (
    <div
      key={block.line}
      className={block.note === 'speaker' ? 'presenter-say' : 'presenter-ask'}
      data-now={i >= here.blocks[0] && i < here.blocks[1] ? true : undefined}
    >
      {block.note !== 'speaker' && <h3>{NOTE_LABELS[block.note]}</h3>}
      <ProseView prose={block.prose} />
    </div>
  );
  const { headline, text } = stopView(lessonPlayer.lesson, lessonPlayer.playback.stops, { index: stopIndex });
  const { showsText } = useStore(presentation);
  const unprojected =
    showsText || !headline
      ? []
      : text.filter(({ prose }) => !['', plain(headline)].includes(plainProse(prose)));
  const sequence = use(SequenceContext);
  const beside = shownBeside(lessonPlayer);
  const pageNotes = sequence?.notes;
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => {
    scroller.current?.querySelector('[data-now]')?.scrollIntoView({ block: 'nearest' });
  }, [here]);
  const resize = (direction: 1 | -1) => (): void => {
    const at = SIZES.findIndex((known) => known === size) + direction;
    const next = SIZES[Math.min(SIZES.length - 1, Math.max(0, at))]!;
    setSize(next);
    remember('notes-size', next);
  };

  return (
    <>
      <Clock lessonPlayer={lessonPlayer} presentation={presentation} />
      <div className="presenter-notes">
        <div className="presenter-notes-head hstack">
          <h2>Notes</h2>
          <IconButton icon="smaller" name="Smaller notes" onClick={resize(-1)} disabled={size === SIZES[0]} />
          <IconButton
            icon="larger"
            name="Larger notes"
            onClick={resize(1)}
            disabled={size === SIZES.at(-1)}
          />
        </div>
        <div
          role="region"
          aria-label="Notes"
          className="presenter-scroll"
          ref={scroller}
          style={{ fontSize: size }}
          // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
          tabIndex={0}
          lang={lessonPlayer.lesson.lang}
        >
          <Reasons player={lessonPlayer.player} title={beside ? 'Left run' : 'Explanation'} />
          {beside && <Reasons player={beside} title="Right run" />}
          <EditionNote of={step} />
          <ChallengeNotes lessonPlayer={lessonPlayer} />
          {question && <Answer question={question} />}
          {unprojected.map(({ line, prose }) => (
            <div key={line} className="presenter-text" data-now>
              <ProseView prose={prose} />
            </div>
          ))}
          {notes.filter(({ block }) => !isStudyNote(block)).map(noteOf)}

          {notes.filter(({ block }) => isStudyNote(block)).map(noteOf)}
          {pageNotes}
          {notes.length + unprojected.length === 0 && !question && !pageNotes && (
            <p className="mute">This step has no notes.</p>
          )}
        </div>
        {!sequence?.slide && <FaultsToTry key={sequence?.key} lessonPlayer={lessonPlayer} />}
      </div>
    </>
  );
}

const scrollToTop = (note: HTMLElement | null): void => note?.parentElement!.scrollTo({ top: 0 });

/** The whole explanation, of which the class sees the outcome. */
function Reasons({
  player,
  title,
}: {
  readonly player: Player;
  readonly title: string;
}): ReactElement | null {
  const text = useShownExplanation(player, 'announcement');
  return text === undefined ? null : (
    <div ref={scrollToTop} className="presenter-text" lang="en" data-now>
      <h3>{title}</h3>
      <p>{text}</p>
    </div>
  );
}

/** The correct options and the reason. The wrong ones follow in small print. */
function Answer({ question }: { readonly question: Prediction }): ReactElement {
  const options = (isRight: boolean): readonly ReactElement[] =>
    question.options
      .filter(({ right }) => right === isRight)
      .map(({ line, text, because }) => (
        <li key={line}>
          <b aria-hidden="true">{isRight ? '✓' : '✕'}</b>{' '}
          <span className="visually-hidden">{isRight ? 'Correct:' : 'Incorrect:'}</span>
          <InlineText text={text} />{' '}
          {because && (
            <span className="mute">
              (<InlineText text={because} />)
            </span>
          )}
        </li>
      ));
  return (
    <div className="presenter-answer" data-now>
      <h3>Answer</h3>
      <ul className="presenter-right-option">{options(true)}</ul>
      <p>
        <Explanation {...question} />
      </p>
      <ul className="presenter-wrong-options">{options(false)}</ul>
    </div>
  );
}

/** The time of day, elapsed time and pace. */
function Clock({ lessonPlayer, presentation }: SpeakerNotesProps): ReactElement {
  const { timer } = useStore(presentation);
  const { stopIndex } = useStore(lessonPlayer.store);
  const [now, setNow] = useState(() => Date.now());
  const phoneVoting = use(PhoneVotingContext);
  const [isOnPhones, setOnPhones] = useState(false);
  useEffect(() => {
    const tick = setInterval(() => {
      setNow(Date.now());
      phoneVoting?.takesAttacks().then(setOnPhones, () => undefined);
    }, 250);
    return () => {
      clearInterval(tick);
    };
  }, [phoneVoting]);
  const step = sequenceOf(lessonPlayer)?.plannedStep() ?? lessonPlayer.playback.stops[stopIndex]!.step;
  const seconds = elapsed(timer, now) / 1000;
  const { lesson } = lessonPlayer;
  const plan = [
    timer.plannedBefore ?? 0,
    ...plannedBudgets(lesson, step).map((own, i) => own + (isOnPhones ? phoneSeconds(lesson.steps[i]!) : 0)),
  ];
  const { from, to, behind } = paceAt(plan, step + 1, seconds);
  const total = plan.reduce((sum, n) => sum + n, 0);
  const isOn = timer.startedAt !== null;
  const pace =
    Math.abs(behind) < 15
      ? '= on time'
      : behind > 0
        ? `− ${clockText(behind)} behind`
        : `+ ${clockText(behind)} ahead`;
  return (
    <section className="presenter-clock" aria-label="Time">
      <p className="presenter-elapsed">
        <b>{clockText(seconds)}</b> <span>of {clockText(total)}</span>
      </p>
      <p className="presenter-pace" data-behind={behind > 15 ? true : undefined}>
        {isOn || seconds > 0 ? pace : 'not started'}
        <small>
          this step: {clockText(from)} to {clockText(to)}
        </small>
      </p>
      <p className="presenter-wall">
        {new Date(now).toLocaleTimeString(undefined, {
          hour: 'numeric',
          minute: '2-digit',
        })}
      </p>
      <Button kbd="T" onClick={() => presentation.setState({ timer: toggleStopwatch(timer, Date.now()) })}>
        {isOn ? 'Stop' : 'Start'}
      </Button>
      <IconButton
        icon="to-start"
        name="Reset timer"
        kbd="Shift T"
        onClick={() => presentation.setState({ timer: { startedAt: null, spent: 0 } })}
      />
    </section>
  );
}
