/** The presenter view's controls for navigation, pointers and voting. */
import { type ReactElement, use, useState } from 'react';
import { useStore } from 'zustand';
import type { Prediction } from '../../../course/lesson/lesson.ts';
import { type LessonPlayer, pickKey } from '../../../playback/player/lesson-player.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { InlineText } from '../stop/ProseView.tsx';
import { presentingStore, blackOut, endBlackout } from '../../shell/presenting.ts';
import { usePlayer } from '../workbench/hooks.ts';
import { point, resize, toggleRound, turnEnd, vote } from './presentation-keys.ts';
import { describeVoteCount, addVotes, type PresentationStore, voteCount, noVotes } from './presentation.ts';
import { OptionRunButton } from '../stop/OptionRunButton.tsx';
import { showNextPicture } from './projected-picture.ts';
import { currentResults, toggleResults } from './vote-results.ts';
import { SequenceContext } from './sequence.ts';
import { useStopView } from '../stop/useStopView.ts';

export interface PresenterToolsProps {
  readonly lessonPlayer: LessonPlayer;
  readonly presentation: PresentationStore;
  readonly onNext: () => void;
}

/** The toolbar below the screen copy. */
export function PresenterTools({ lessonPlayer, presentation, onNext }: PresenterToolsProps): ReactElement {
  const { stopIndex, moving } = useStore(lessonPlayer.store);
  const { tool, zoom, votes, showsText } = useStore(presentation);
  const { blackout } = useStore(presentingStore);
  const { playing } = usePlayer(lessonPlayer.player);
  const { question, move, isWhatIf: isOff } = useStopView(lessonPlayer);
  const onBack = (): void => {
    if (!turnEnd(lessonPlayer, presentation, -1)) lessonPlayer.back();
  };
  const here = lessonPlayer.playback.stops[stopIndex]!;
  const asked = here.asks ?? here.answers[0];
  const block = asked === undefined ? undefined : lessonPlayer.lesson.steps[here.step]!.blocks[asked];
  const [isCounting, setCounting] = useState(false);
  const hands = asked === undefined ? undefined : votes[pickKey(here, asked)];
  const results = currentResults(lessonPlayer, presentation);
  const drape = (wanted: 'black' | 'white') => () => {
    if (blackout === wanted) endBlackout();
    else blackOut(wanted);
  };
  return (
    <section className="presenter-tools" aria-label="Presentation controls">
      <div className="flow">
        <Button size="large" onClick={onBack} disabled={stopIndex + here.step === 0 && !isOff}>
          Back
        </Button>
        <Button size="large" variant="primary" onClick={onNext}>
          {move?.isWaiting
            ? move.command
            : moving
              ? 'Skip'
              : isOff
                ? 'Next message'
                : question?.state === 'open'
                  ? 'Reveal'
                  : 'Next'}
        </Button>
        {isOff && (
          <Button size="large" kbd="K" onClick={() => lessonPlayer.toggle()}>
            {playing ? 'Pause' : 'Play'}
          </Button>
        )}
        {isOff && (
          <Button size="large" kbd="R" onClick={() => lessonPlayer.backOnScript()}>
            End what-if
          </Button>
        )}
        {asked !== undefined && !hands && (
          <Button size="large" aria-expanded={isCounting} onClick={() => setCounting(!isCounting)}>
            Count hands
          </Button>
        )}
        {here.asks !== undefined && (
          <Button
            size="large"
            kbd="V"
            aria-pressed={hands?.round === 1}
            onClick={() => toggleRound(lessonPlayer, presentation)}
          >
            Second round
          </Button>
        )}
        {results && (
          <Button
            size="large"
            kbd="I"
            aria-pressed={results.isShown}
            onClick={() => toggleResults(lessonPlayer, presentation)}
          >
            Results
          </Button>
        )}
      </div>
      <div className="flow">
        <Button kbd="Y" onClick={() => showNextPicture(lessonPlayer, presentation)}>
          Picture
        </Button>
        <Button
          kbd=","
          aria-pressed={showsText}
          onClick={() => presentation.setState({ showsText: !showsText })}
        >
          Full text
        </Button>
        <Button kbd="B" aria-pressed={blackout === 'black'} onClick={drape('black')}>
          Black
        </Button>
        <Button kbd="W" aria-pressed={blackout === 'white'} onClick={drape('white')}>
          White
        </Button>
        <Button kbd="L" aria-pressed={tool === 'laser'} onClick={() => point(presentation, 'laser')}>
          Laser
        </Button>
        <Button kbd="X" aria-pressed={tool === 'spotlight'} onClick={() => point(presentation, 'spotlight')}>
          Spotlight
        </Button>
        <Button
          kbd="Z"
          aria-pressed={zoom !== null}
          onClick={() => presentation.setState({ zoom: zoom ? null : [0.5, 0.5] })}
        >
          Zoom
        </Button>
        <Button kbd="_" onClick={() => resize(presentation, -1)} aria-label="Smaller text">
          A−
        </Button>
        <Button kbd="+" onClick={() => resize(presentation, 1)} aria-label="Bigger text">
          A+
        </Button>
        {use(SequenceContext)?.tools}
      </div>
      {block?.kind === 'predict' && (isCounting || hands) && (
        <VoteDesk
          key={pickKey(here, asked!)}
          lessonPlayer={lessonPlayer}
          presentation={presentation}
          prediction={block}
          block={asked!}
          question={pickKey(here, asked!)}
          isOpen={here.asks === asked}
        />
      )}
    </section>
  );
}

interface VoteDeskProps {
  readonly lessonPlayer: LessonPlayer;
  readonly presentation: PresentationStore;
  readonly prediction: Prediction;
  readonly block: number;
  readonly question: string;
  readonly isOpen: boolean;
}

/** Vote counters and what-if buttons for each option. */
function VoteDesk({
  lessonPlayer,
  presentation,
  prediction,
  block,
  question,
  isOpen,
}: VoteDeskProps): ReactElement {
  const votes = useStore(presentation).votes[question] ?? noVotes(prediction.options.length);
  const change = (option: number, by: number) => () =>
    vote(lessonPlayer, presentation, (was) => addVotes(was, option, by));
  return (
    <section className="presenter-votes" aria-label="Show of hands">
      <div className="hstack">
        <h2>Show of hands</h2>
        <span>{describeVoteCount(voteCount(votes, votes.round), votes.round + 1)}</span>
      </div>
      <ol>
        {prediction.options.map((option, i) => (
          <li key={option.line}>
            <span className="presenter-option">
              <b>{i + 1}</b> <InlineText text={option.text} />
            </span>
            <OptionRunButton lessonPlayer={lessonPlayer} block={block} option={option} />
            <span className="hstack">
              <Button
                aria-label={`Remove a vote for answer ${i + 1}`}
                disabled={!isOpen}
                onClick={change(i, -1)}
              >
                −
              </Button>
              <output>{votes.rounds.map((round) => round[i] ?? 0).join(' → ')}</output>
              <Button aria-label={`Add a vote for answer ${i + 1}`} disabled={!isOpen} onClick={change(i, 1)}>
                +
              </Button>
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}
