/** The panel of client reads and writes, with the verdict on their linearizability. */
import type { ReactElement } from 'react';
import { shownBars } from '../../shared/labels/operation-words.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import { NodeName, Panel, type PanelProps } from '../Panel.tsx';
import { nodeLabel } from '../../shared/subject/subject-labels.ts';
import { HistoryChart } from './Chart.tsx';

/** In px, in the main picture. */
const ROW_HEIGHT = 32;

export function OperationsView(props: PanelProps): ReactElement {
  const { moment, viewModel, isMain } = props;
  const marks = useMarks();
  const hidesHints = marks.hidesHints === true || viewModel.hidden?.includes('ONE') === true;
  const { bars = [], until = 1, says = '' } = viewModel.operations?.(moment.world, moment.history) ?? {};
  const clients = [...new Set(bars.map(({ client }) => client))].sort();
  const isBroken = !hidesHints && bars.some(({ violates }) => violates);
  return (
    <Panel {...props} kind="operations" title="Reads and writes">
      {clients.length > 0 && (
        <HistoryChart
          {...{ clients, until }}
          bars={shownBars(bars, hidesHints)}
          nameOf={(id) => <NodeName id={id} rowHeight={ROW_HEIGHT} />}
          labelOf={(id) => (isMain ? nodeLabel(marks, moment.index, id) : undefined)}
        />
      )}
      <p className={isBroken ? 'panel-summary aside bad' : 'panel-summary aside'}>
        {hidesHints ? 'Time runs from left to right.' : says}
      </p>
    </Panel>
  );
}
