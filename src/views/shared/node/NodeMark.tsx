/** Decorative marks that show roles without relying on color. */
import type { ReactElement } from 'react';
import { Dagger } from '../drawing/Dagger.tsx';
import type { NodeAppearance } from './appearance.ts';
import './face.css';

/** Marks a leader. */
export function Crown(): ReactElement {
  return (
    <svg className="mark-crown" viewBox="0 0 32 20" width="32" height="20" aria-hidden="true">
      <path
        d="M4 19 1.8 6.2 9.6 11 16 2l6.4 9 7.8-4.8L28 19Z"
        fill="currentColor"
        strokeLinejoin="round"
        stroke="currentColor"
        strokeWidth="1.4"
      />
      <path d="M5.2 15.6h21.6" stroke="var(--bg)" strokeWidth="1.3" fill="none" />
    </svg>
  );
}

/** Marks a candidate. */
function QuestionMark(): ReactElement {
  return (
    <span className="mark-question" aria-hidden="true">
      ?
    </span>
  );
}

export const NodeMark = ({ mark, isFaultyLeader }: NodeAppearance): ReactElement => (
  <>
    {mark === 'question' && <QuestionMark />}
    {mark === 'mask' && <Dagger />}
    {(mark === 'crown' || isFaultyLeader) && <Crown />}
  </>
);
