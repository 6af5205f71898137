/** The presenter's counters for a show of hands, with a what-if button for each option. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { type LessonPlayer, pickKey } from '../../playback/player/lesson-player.ts';
import { Button } from '../../views/ui/Button.tsx';
import { OptionRunButton } from '../stop/OptionRunButton.tsx';
import { InlineText } from '../stop/ProseView.tsx';
import { vote } from './presentation-keys.ts';
import { addVotes, describeVoteCount, noVotes, type PresentationStore, voteCount } from './presentation.ts';

interface VoteDeskProps {
  readonly lessonPlayer: LessonPlayer;
  readonly presentation: PresentationStore;
  /** Otherwise it appears with the first vote. */
  readonly isCounting: boolean;
}

export function VoteDesk({ lessonPlayer, presentation, isCounting }: VoteDeskProps): ReactElement | null {
  const here = lessonPlayer.playback.stops[useStore(lessonPlayer.store).stopIndex]!;
  const block = here.asks ?? here.answers[0] ?? -1;
  const hands = useStore(presentation).votes[pickKey(here, block)];
  const prediction = lessonPlayer.lesson.steps[here.step]!.blocks[block];
  if (prediction?.kind !== 'predict' || !(isCounting || hands)) return null;
  const votes = hands ?? noVotes(prediction.options.length);
  const isOpen = here.asks === block;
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
