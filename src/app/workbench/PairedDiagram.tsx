/** The space-time diagram of a lesson with two runs. It draws one of them, and says which. */
import { type ReactElement, useState } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { Select } from '../../views/ui/Select.tsx';
import { useMarks } from '../../views/shared/subject/marks.ts';
import { SpaceTimeDiagram } from './SpaceTimeDiagram.tsx';
import './paired-diagram.css';

interface Props {
  readonly left: Player;
  readonly right: Player;
}

const SIDES = [
  { value: 'left', label: 'Left run' },
  { value: 'right', label: 'Right run' },
] as const;

export function PairedDiagram(props: Props): ReactElement {
  const { stepText, favorsRightRun } = useMarks();
  // The user's choice lasts for the step.
  const [chosen, setChosen] = useState<{
    readonly stepText: string | undefined;
    readonly side: keyof Props;
  }>();
  const side = chosen && chosen.stepText === stepText ? chosen.side : favorsRightRun ? 'right' : 'left';
  return (
    <div className="paired-diagram">
      <SpaceTimeDiagram key={side} player={props[side]} />
      <Select
        aria-label="Run in the timeline"
        value={side}
        choices={SIDES}
        onChoose={(next) => setChosen({ stepText, side: next })}
      />
    </div>
  );
}
