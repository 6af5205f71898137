/** Invites the reader to make the next move of the script. */
import type { ReactElement } from 'react';
import type { MoveWords } from '../workbench/move-words.ts';
import './your-move.css';

export function YourMove({ sentence, how }: MoveWords): ReactElement {
  return (
    <div className="your-move" data-current>
      <b lang="en">Your move</b> <p>{sentence}</p> <small lang="en">{how}</small>
    </div>
  );
}
