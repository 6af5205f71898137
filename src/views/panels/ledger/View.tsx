/** The ballots of the board without its messages, as they are or as one node knows them. */
import { type ReactElement, useMemo, useRef, useState } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { seenChosen } from '../../shared/ballots/seen.ts';
import { StillBoard } from '../../shared/ballots/StillBoard.tsx';
import { useSize } from '../../shared/drawing/size.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import { Select } from '../../ui/Select.tsx';
import { NodeName, Panel, type PanelProps, Scrolling } from '../Panel.tsx';
import './view.css';

/** The global viewpoint. It is not a valid node id. */
const EVERYBODY = '';

/** The height of a row in a supporting picture and in the main one, in px. */
const [ROW, MAIN_ROW] = [24, 44];

export function LedgerView(props: PanelProps): ReactElement {
  const { moment, branch, viewModel, epoch, head, isMain } = props;
  const { world, history } = moment;
  const root = useRef<HTMLDivElement>(null);
  const width = useSize(root)?.width ?? 0;
  const marks = useMarks();
  const [chosen, setViewer] = useState<NodeId>(EVERYBODY);
  const { ids } = world.setup.cluster;
  const viewer = ids.includes(chosen) ? chosen : undefined;
  const ledger = useMemo(
    () => viewModel.ledger?.(world, history, viewer),
    [viewModel, world, history, viewer],
  );
  const rowHeight = isMain ? MAIN_ROW : ROW;
  const choices = [{ value: EVERYBODY, label: 'All nodes' }, ...ids.map((id) => ({ value: id, label: id }))];
  return (
    <Panel
      {...props}
      kind="ledger"
      title="Ballots"
      head={
        <>
          {head}
          <label className="ledger-viewers aside hstack">
            as known by
            <Select value={viewer ?? EVERYBODY} choices={choices} onChoose={setViewer} />
          </label>
        </>
      }
    >
      <Scrolling label="Ballots">
        <div ref={root}>
          {ledger && width > 0 && (
            <StillBoard
              {...{ ledger, width, rowHeight }}
              isBare={props.isPresented && !isMain}
              word={epoch}
              firstEpoch={viewModel.firstEpoch}
              seenChosen={seenChosen(moment, branch, viewModel, marks)}
              nameOf={(id) => <NodeName id={id} rowHeight={rowHeight} />}
            />
          )}
        </div>
      </Scrolling>
      <p className="panel-summary aside">
        {!marks.hidesHints && (ledger?.says ?? `${viewer ?? 'It'} knows of no ${epoch}.`)}
        <span className="ledger-quorums">{ledger?.quorums}</span>
      </p>
    </Panel>
  );
}
