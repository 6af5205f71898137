/** The logs of all nodes as a small table, which supports another picture. */
import { type CSSProperties, type ReactElement, useMemo, useRef, useState, use } from 'react';
import { drawsLogs } from '../../../engine/view-model-parts.ts';
import { still } from '../../../simulator/timeline/playhead.ts';
import { type LogColumn, unfoldedFrom } from '../../shared/logs/columns.ts';
import { keyOf } from '../../shared/logs/key.ts';
import { Indexes, Key, Region } from '../../shared/logs/Margins.tsx';
import { NoteColumn } from '../../shared/logs/NoteColumn.tsx';
import { LogRow } from '../../shared/logs/Row.tsx';
import { hueStyle } from '../../shared/drawing/epoch.ts';
import { useStableCallback } from '../../shared/drawing/memo.ts';
import { useSize } from '../../shared/drawing/size.ts';
import { Cross, NodeMark } from '../../shared/node/NodeMark.tsx';
import { type TokenLook, tokenOf } from '../../shared/node/token.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import { logsIn } from '../../shared/value/entries.ts';
import { useEntryFocus } from '../../shared/value/useEntryFocus.ts';
import { clamp } from '../../ui/clamp.ts';
import { MANY, NodeName, Panel, type PanelProps } from '../Panel.tsx';
import { type LogTable, logTable, NARROW, NOTE_FONT } from './display.ts';
import { HidesPointers } from './hides-pointers.ts';
import '../../shared/logs/logs.css';
import './view.css';

/** The height of a row in px. The page chooses it, as `--row`. */
const ROW = { least: 20, assumed: 28, most: 64 };
const AT_REST = still(0);

/** What figure.css leaves on both sides of a panel that is this wide, in px. */
const paddingAt = (width: number): number => (width < 400 ? 12 : width < 640 ? 24 : 32);

export function LogsView(props: PanelProps): ReactElement {
  const { moment, branch, viewModel, other } = props;
  const { facts } = props.protocol;
  const marks = useMarks();
  const hidesPointers = use(HidesPointers);
  const ruler = useRef<HTMLDivElement>(null);
  const size = useSize(ruler, ({ width }) => ({ width: width - paddingAt(width), height: ROW.assumed }));
  const [from, setFrom] = useState<number>();
  const table = useMemo(
    () =>
      size && drawsLogs(viewModel, moment.world)
        ? logTable({
            ...{ moment, branch, facts, viewModel, marks, from, hidesPointers },
            beside: other && { world: other.moment.world, viewModel: other.viewModel },
            width: size.width,
            rowHeight: clamp(size.height, ROW.least, ROW.most),
          })
        : undefined,
    [moment, branch, facts, viewModel, marks, other, from, hidesPointers, size],
  );
  const unfold = useStableCallback((column: LogColumn) =>
    setFrom(unfoldedFrom(table!.columns, column, from)),
  );
  const count = logsIn(moment.world, viewModel).size;
  return (
    <Panel
      kind={count > MANY ? 'logs panel-many' : 'logs'}
      title="Logs"
      {...props}
      style={{ '--rows': count } as CSSProperties}
    >
      <div
        className="logs-frame"
        style={{ height: table && table.layout.height + table.footer }}
        data-narrow={(size && size.width < NARROW) || undefined}
      >
        <div ref={ruler} className="logs-ruler" />
        {table && <Table {...props} table={table} onUnfold={unfold} />}
      </div>
      {table?.footer === 0 && (
        <div className="logs-legend">
          <Key
            items={keyOf(
              table.rows,
              table.reading,
              !props.isPlaying,
              table.layout.width - table.columns[0]!.left,
            )}
            left={table.columns[0]!.left}
            top={0}
          />
        </div>
      )}
    </Panel>
  );
}

function Name({ token }: { readonly token: TokenLook }): ReactElement {
  return (
    <NodeName id={token.id}>
      <b translate="no">{token.id}</b>
      <span className="visually-hidden">{token.says.slice(token.id.length)}</span>
      <span className="logs-mark" style={hueStyle(token.hue)}>
        {token.up ? <NodeMark {...token} isFaultyLeader={false} /> : <Cross className="mark-cross" />}
      </span>
    </NodeName>
  );
}

interface TableProps extends PanelProps {
  readonly table: LogTable;
  readonly onUnfold: (column: LogColumn) => void;
}

function Table({ table, onUnfold, ...props }: TableProps): ReactElement {
  const { moment, viewModel, selection, playhead = AT_REST } = props;
  const { layout, columns, rows, reading } = table;
  const entries = rows.flatMap(({ id, slots }) =>
    slots.flatMap(({ index, isEntry }) => (isEntry ? { node: id, index } : [])),
  );
  const { tabStop, press, onKeyDown } = useEntryFocus(entries, props);
  return (
    <>
      <Region pieces={table.region} />
      <Indexes
        {...{ columns, onUnfold }}
        strip={layout.heights.header}
        floor={Math.min(...[...reading.logs.values()].map(({ first }) => first))}
      />
      {/* eslint-disable-next-line jsx-a11y/no-static-element-interactions -- arrow keys move between the buttons inside */}
      <div onKeyDown={onKeyDown}>
        {rows.map((row, i) => (
          <div key={row.id}>
            <div className="logs-name" style={layout.heights.rows[i]}>
              <Name token={tokenOf(row.id, moment.world, viewModel)} />
            </div>
            <LogRow
              {...{ row, playhead }}
              selected={
                selection?.kind === 'entry' && selection.node === row.id ? selection.index : undefined
              }
              tabStop={tabStop?.node === row.id ? tabStop.index : undefined}
              onPress={press}
            />
          </div>
        ))}
      </div>
      <NoteColumn
        {...{ layout }}
        rails={[]}
        notes={table.notes}
        below={table.below}
        left={table.right}
        fontSize={NOTE_FONT}
      />
    </>
  );
}
