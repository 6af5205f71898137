/** The questions that can be asked about a node. */
import type { ReactElement } from 'react';
import { questionsAbout } from '../../../playback/explanation/answers/questions.ts';
import type { Player } from '../../../playback/player/player.ts';
import { Button } from '../../../views/ui/Button.tsx';

interface WhyMenuProps {
  readonly player: Player;
  readonly node: string;
  readonly onAsk: (question: string) => void;
}

export function WhyMenu({ player, node, onAsk }: WhyMenuProps): ReactElement {
  const questions = questionsAbout(player.run(), player.moment().index, node);
  return (
    <>
      {questions.length === 0 && (
        <p className="menu-says prose-text">{node} has done nothing yet that needs a reason.</p>
      )}
      {questions.map(({ id, asks }) => (
        <Button key={id} variant="quiet" onClick={() => onAsk(id)}>
          {asks}
        </Button>
      ))}
    </>
  );
}
