/** A figure's words: the sentence below it, which narrates the current event, and its description. */
import { type ReactElement, useEffect } from 'react';
import { hasRole } from '../../engine/action.ts';
import type { RunEvent } from '../../engine/view-model.ts';
import type { NodeId } from '../../engine/world.ts';
import { FigureDescription, type FigureDescriptionProps } from './FigureDescription.tsx';
import { usePlayer } from './hooks.ts';
import { revealWhenPlaying } from './reveal-picture.ts';
import { useNarration } from './useNarration.ts';

interface SentenceProps extends FigureDescriptionProps {
  /** Absent if the picture is not that of the run. */
  readonly shows: string | undefined;
  readonly isHidden: boolean | undefined;
  readonly waitsForPause: boolean | undefined;
}

/** Whether the viewpoint node cannot observe this event. */
function isElsewhere({ action, message, fired }: RunEvent, viewpoint: NodeId): boolean {
  if (action.kind === 'deliver') return message?.to !== viewpoint;
  if (hasRole(action, 'setting', 'control')) return false;
  return 'node' in action ? action.node !== viewpoint : fired.every(({ node }) => node !== viewpoint);
}

export { figuresInWords } from './FigureDescription.tsx';

export function Sentence(props: SentenceProps): ReactElement {
  useEffect(() => revealWhenPlaying(props.player), [props.player]);
  return (
    <>
      <Narration {...props} />
      {props.shows !== undefined && <FigureDescription {...props} />}
    </>
  );
}

function Narration(props: SentenceProps): ReactElement {
  const { player, viewpoint, isHidden, waitsForPause } = props;
  const throttleMs = waitsForPause ? Infinity : 0;
  const { event } = usePlayer(player, throttleMs);
  const narration = useNarration(player, throttleMs);
  return (
    <p className="figure-sentence" data-testid="sentence" hidden={isHidden}>
      {viewpoint !== undefined && event && isElsewhere(event, viewpoint)
        ? `${viewpoint} cannot observe this event.`
        : (narration?.happened ?? 'Nothing has happened yet.')}
    </p>
  );
}
