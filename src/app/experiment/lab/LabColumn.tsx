/** The lab's side column: what happened by default, and a tool's panel on request. */
import { type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { lazyPart } from '../../../views/ui/lazy.tsx';
import { Button } from '../../../views/ui/Button.tsx';
import { hasQuery, drawsLogs } from '../../../engine/view-model-parts.ts';
import { InspectorView } from '../../../views/panels/inspector/lazy.ts';
import { LegendView } from '../../../views/panels/legend/View.tsx';
import { RulesView } from '../../../views/panels/rules/View.tsx';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { titleOf } from '../../../views/narration/title.ts';
import { RuleCard } from '../../parts/workbench/RuleCard.tsx';
import { TEXT_THROTTLE_MS, usePlayer } from '../../parts/workbench/hooks.ts';
import { useNarration } from '../../parts/workbench/useNarration.ts';
import { usePreservedFocus } from '../../parts/workbench/usePreservedFocus.ts';

const RunningAlgorithm = lazyPart(async () => (await import('./RunningAlgorithm.tsx')).RunningAlgorithm);

export type LabPanel = 'events' | 'ask' | 'now' | 'algorithm' | 'rules' | 'legend' | 'checker';

export interface LabColumnProps {
  readonly player: Player;
  readonly selection: Selection | undefined;
  readonly warning: string | undefined;
  /** Stays above every panel. */
  readonly notice: ReactNode;
  readonly panel: LabPanel;
  /** Returns to "What happened". */
  readonly onBack: () => void;
  readonly explanation: ReactNode;
  /** The moves of a run by hand. They come first, so that the text does not move them. */
  readonly moves: ReactNode;
  /** The contents of "What happened". */
  readonly events: ReactNode;
  /** The checker panel. Once opened it stays mounted, so a search continues while it is hidden. */
  readonly checker: ReactNode;
  /** The questions about the state, if the protocol has any. */
  readonly questions: ReactNode;
}

/** The node whose state is shown when nothing is selected: the one that just acted. */
function nodeToShow(
  { fired, action, world }: Moment,
  selection: Selection | undefined,
): Selection | undefined {
  if (selection && selection.kind !== 'link')
    return selection.kind === 'entry' ? { kind: 'node', id: selection.node } : selection;
  const id = fired[0]?.node ?? (action && 'node' in action ? action.node : world.setup.cluster.ids[0]);
  return id === undefined ? undefined : { kind: 'node', id };
}

/** Only the panels subscribe to the current moment, so playback does not rerender the column. */
export function LabColumn(props: LabColumnProps): ReactElement {
  const { player, selection, warning, notice, panel, onBack, events, checker, questions } = props;
  const { viewModel } = player.protocol;
  const root = useRef<HTMLElement>(null);
  usePreservedFocus(root, '.lab-narration h1', panel);
  const shown = useRef(panel);
  // On a phone the column is below the figure, where a new panel would go unnoticed.
  useEffect(() => {
    if (shown.current !== panel && panel !== 'events') root.current?.scrollIntoView({ block: 'nearest' });
    shown.current = panel;
  }, [panel]);
  return (
    <aside ref={root} className="lab-column" data-panel={panel} aria-label="What happened and why">
      {warning !== undefined && (
        <p className="lesson-warning" role="alert">
          {warning}
        </p>
      )}
      {notice}
      <div className="lab-back">
        {panel !== 'events' && (
          <Button size="small" onClick={onBack}>
            ‹ Back to what happened
          </Button>
        )}
      </div>
      {panel === 'ask' && questions}
      {panel === 'events' && (
        <div className="lab-narration explanation-compact">
          <div className="lab-latest">
            {props.moves}
            {props.explanation}
          </div>
          <h1 className="label" tabIndex={-1}>
            What happened
          </h1>
          {events}
        </div>
      )}
      {panel === 'now' && <Now player={player} selection={selection} />}
      {panel === 'algorithm' && (
        <div className="lab-scroll">
          <h1 className="visually-hidden">Algorithm</h1>
          <RunningAlgorithm player={player} />
        </div>
      )}
      {panel === 'rules' && (
        <div className="lab-scroll">
          <h1 className="visually-hidden">All rules</h1>
          <Card player={player} selection={selection} />
        </div>
      )}
      {checker !== undefined && (
        <div className="lab-scroll" hidden={panel !== 'checker'}>
          {checker}
        </div>
      )}
      {panel === 'legend' && (
        <div className="lab-scroll">
          <h1 className="visually-hidden">Legend</h1>
          <LegendView
            protocol={player.protocol}
            parts={{
              logs: drawsLogs(viewModel, player.moment().world),
              ledger: viewModel.ledger !== undefined,
              chains: player.protocol.followsLongestChain === true,
              phases: viewModel.phases !== undefined,
              members: hasQuery(viewModel, 'membership'),
            }}
          />
        </div>
      )}
    </aside>
  );
}

/** The current event, the rules that fired, and the selection's state. */
function Now({ player, selection }: Pick<LabColumnProps, 'player' | 'selection'>): ReactElement {
  const { event, moment } = usePlayer(player, TEXT_THROTTLE_MS);
  const narration = useNarration(player, TEXT_THROTTLE_MS);
  const { protocol } = player;
  return (
    <div className="lab-scroll">
      <h1 className="lab-title">{event ? titleOf(protocol, event) : 'Nothing has happened yet'}</h1>
      <p className="lab-happened">
        {narration?.happened ?? 'Continue the run, or click a node to act on it.'}
      </p>
      <RulesView protocol={protocol} event={event} off={moment.world.off} mode="fired" />
      {[selection?.kind === 'entry' ? selection : undefined, nodeToShow(moment, selection)].map(
        (each) =>
          each && (
            <InspectorView
              key={each.kind}
              world={moment.world}
              before={event?.before}
              protocol={protocol}
              selection={each}
            />
          ),
      )}
    </div>
  );
}

/** All rules, evaluated for the selected node. */
function Card({ player, selection }: Pick<LabColumnProps, 'player' | 'selection'>): ReactElement {
  const shown = nodeToShow(usePlayer(player, TEXT_THROTTLE_MS).moment, selection);
  return <RuleCard player={player} actor={shown?.kind === 'node' ? shown.id : undefined} />;
}
