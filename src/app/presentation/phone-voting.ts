/** How voting by phone plugs into presentation mode. The root provides it. */
import { type ComponentType, createContext } from 'react';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { PresentationStore } from './presentation.ts';

export const VOTE_BY_PHONE = 'Vote by phone';
export const PLAY_BY_PHONE = 'Play by phone';

export interface VotingProps {
  readonly lessonPlayer: LessonPlayer;
  readonly presentation: PresentationStore;
}

export interface PhoneVoting {
  /** Without a class server, the parts only say how to get one. */
  readonly hasServer: boolean;
  /** What the audience's screen adds. */
  readonly Layer: ComponentType<VotingProps & { readonly isOriginal: boolean }>;
  /** What the presenter view adds. */
  readonly PresenterPanel: ComponentType<VotingProps>;
  /** Whether a room is open in which the phones play the challenges. */
  readonly takesAttacks: () => Promise<boolean>;
  /** Forgets the votes of an earlier audience. */
  readonly restartPolls: () => void;
}

export const PhoneVotingContext = createContext<PhoneVoting | undefined>(undefined);
