/** The lab in an iframe: the figure and one row of controls. */
import { type CSSProperties, type ReactElement, useEffect, useRef, useState } from 'react';
import type { Replay } from '../../../simulator/drivers/replay.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { writeProtocolOptions } from '../../../playback/player/scenario.ts';
import { writeScenarioActions } from '../../../simulator/drivers/scenario-actions.ts';
import { Button, IconButton } from '../../../views/ui/Button.tsx';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { useSize } from '../../../views/shared/drawing/size.ts';
import { LabExplanation } from '../../../app/explanation/LabExplanation.tsx';
import { Announcer } from '../../../app/workbench/Announcer.tsx';
import { Figure } from '../../../app/workbench/Figure.tsx';
import { usePlayer, useTitle } from '../../../app/workbench/hooks.ts';
import { useShortcuts } from '../../../app/shell/keyboard.ts';
import { readView, writeView } from '../../../app/lab/chosen-view.ts';
import { ReplayProgress } from '../../../app/lab/ReplayProgress.tsx';
import { type Route, writeRoute } from '../../../playback/links/route.ts';
import { GradeNotice } from './GradeNotice.tsx';
import { FrameNav } from './FrameNav.tsx';
import { embeddedLab } from './embedded-lab.ts';
import { layOut } from './layout.ts';
import { useHostConnection } from './useHostConnection.ts';
import '../../../app/workbench/workbench.css';
import './embed.css';
import { SelectionMenu } from '../../../app/workbench/lazy-parts.ts';
import { keepAddress } from '../../../app/shell/address.ts';
import { NETWORK_ALONE } from '../../../app/workbench/figure-view.ts';
import { undoShortcuts, useHasHistory } from '../../../app/workbench/undo.ts';
import { UndoButtons } from '../../../app/workbench/UndoButtons.tsx';
import { restoreLabLink } from '../../../stored/links/lab-link.ts';

type LabRoute = Extract<Route, { page: 'lab' }>;

/** Navigates without adding to the history, which is shared with the host page. */
function open(hash: string): void {
  history.replaceState(null, '', hash);
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Opens the run an address asks for. */
function* openingAt(protocol: Protocol, route: LabRoute) {
  const opened = yield* restoreLabLink(protocol, route);
  const { view, warnings } = readView(protocol, opened.player.moment().world, route);
  const embedded = embeddedLab(opened.player, opened.scenario, open);
  return { ...opened, view, warnings: [...opened.warnings, ...warnings], embedded };
}

export interface EmbedLabProps {
  readonly protocol: Protocol;
  readonly route: LabRoute;
}

export function EmbedLab({ protocol, route }: EmbedLabProps): ReactElement {
  return (
    <ReplayProgress begin={() => openingAt(protocol, route)}>
      {(lab) => <OpenLab protocol={protocol} lab={lab} />}
    </ReplayProgress>
  );
}

function OpenLab({
  protocol,
  lab: { player, embedded, scenario, seed, options, start, view, warnings },
}: {
  readonly protocol: Protocol;
  readonly lab: ReturnType<typeof openingAt> extends Replay<infer T> ? T : never;
}): ReactElement {
  const { playing, index, version, moment, why } = usePlayer(player);
  const [selection, onSelect] = useState<Selection>();
  const hasHistory = useHasHistory(player);
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const layout = layOut(size ?? { width: 640, height: 480 }, false);
  const show = layout.low ? NETWORK_ALONE : view.panel && [view.panel];
  useTitle(`${scenario.title} · ${protocol.title}`);
  useEffect(() => () => player.close(), [player]);

  useEffect(() => {
    if (playing) return undefined;
    const hash = writeRoute({
      page: 'lab',
      protocol: protocol.id,
      scenario: scenario.id,
      seed,
      options: writeProtocolOptions(protocol, scenario, options),
      userActions: writeScenarioActions(player.run().branch, start),
      at: index,
      why,
      ...writeView(view),
    });
    embedded.written(hash);
    return keepAddress(hash);
  }, [
    playing,
    index,
    version,
    moment,
    why,
    player,
    protocol,
    scenario,
    seed,
    options,
    start,
    view,
    embedded,
  ]);

  // Register our shortcuts first, so that only unhandled keys go to the host.
  useShortcuts([
    { keys: ['Space', 'K'], run: () => player.toggle() },
    { keys: ['→', ']'], repeats: true, run: () => player.stepMessage(1) },
    { keys: ['←', '['], repeats: true, when: () => index > 0, run: () => player.stepEvent(-1) },
    ...undoShortcuts(player, onSelect),
    { keys: ['Esc'], when: () => selection !== undefined, run: () => onSelect(undefined) },
  ]);
  const connection = useHostConnection(embedded);
  const width = size?.width;
  useEffect(() => {
    if (width !== undefined) connection.size(width, Math.round(Math.min(Math.max(width * 0.75, 300), 700)));
  }, [connection, width]);

  return (
    <div
      ref={root}
      className="embed"
      data-arrangement="alone"
      style={{ '--figure': `${layout.figure}px`, '--zoom': layout.zoom } as CSSProperties}
    >
      <main id="main" className="embed-main">
        <div className="embed-figure scaled">
          {warnings.length > 0 && (
            <p className="lesson-warning" role="alert">
              {warnings.join(' ')}
            </p>
          )}
          <Figure
            view={{ player, focus: view.picture, ...(show && { show }) }}
            selection={selection}
            onSelect={onSelect}
          />
        </div>
        <div className="embed-words embed-explanation explanation-compact" {...{ tabIndex: 0 }}>
          <LabExplanation player={player} start={start} />
        </div>
      </main>
      <GradeNotice blocker={connection.blocker} onFirstAttempt={connection.assumeNoRecord} />
      <FrameNav
        title={scenario.title}
        place={protocol.title}
        onBack={index > 0 ? () => player.stepEvent(-1) : undefined}
      >
        {hasHistory && <UndoButtons player={player} isCompact />}
        <IconButton
          icon="message-forward"
          name="Next message"
          variant="default"
          onClick={() => player.stepMessage(1)}
        />
        <Button variant="primary" icon={playing ? 'pause' : 'play'} onClick={() => player.toggle()}>
          {playing ? 'Pause' : 'Play'}
        </Button>
      </FrameNav>
      <SelectionMenu canAsk player={player} selection={selection} onClose={() => onSelect(undefined)} />
      <Announcer player={player} />
    </div>
  );
}
