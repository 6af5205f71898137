/** The inspector: shows the state of a node, message, link or entry, and highlights changes. */
import { type ReactElement, useMemo } from 'react';
import type { Protocol } from '../../../engine/protocol.ts';
import type { World } from '../../../engine/world.ts';
import { useCompleteViewModel } from '../../shared/drawing/complete-view-model.ts';
import type { Selection } from '../../shared/input/selection.ts';
import { MessageDetails, NodeDetails } from './parts.tsx';
import { details } from './display.ts';
import './view.css';

export interface InspectorViewProps {
  readonly world: World;
  /** The previous state, for highlighting changes. */
  readonly before: World | undefined;
  readonly protocol: Protocol;
  readonly selection: Selection | undefined;
  /** Short fields share a line. */
  readonly isCompact?: boolean;
}

export function InspectorView({
  world,
  before,
  protocol,
  selection,
  isCompact,
}: InspectorViewProps): ReactElement {
  const viewModel = useCompleteViewModel(protocol.viewModel);
  const found = useMemo(
    () => details(world, before, { ...protocol, viewModel }, selection),
    [world, before, protocol, viewModel, selection],
  );
  if (!found) {
    return (
      <p className="inspector aside">
        {selection ? 'The selected item no longer exists.' : 'Select a node or a message to inspect it.'}
      </p>
    );
  }
  const name = found.kind === 'node' ? found.id : found.kind === 'message' ? found.type : found.title;
  return (
    <section
      className={isCompact ? 'inspector inspector-compact' : 'inspector'}
      aria-label={`Inspector: ${name}`}
    >
      {found.kind === 'node' && <NodeDetails details={found} />}
      {found.kind === 'message' && <MessageDetails details={found} />}
      {found.kind === 'words' && (
        <>
          <header className="inspector-head hstack">
            <span className="inspector-title">{found.title}</span>
          </header>
          {found.facts.map((fact) => (
            <p key={fact} className="inspector-says prose-text">
              {fact}
            </p>
          ))}
        </>
      )}
    </section>
  );
}
