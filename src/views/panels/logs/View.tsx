/** The logs of all nodes, one under the other, aligned by index. */
import { type CSSProperties, type KeyboardEvent, type ReactElement, useMemo, useRef, useState } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { useCompleteViewModel } from '../../shared/drawing/complete-view-model.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import { MANY, Panel, type PanelProps } from '../Panel.tsx';
import { useSize } from '../../shared/drawing/size.ts';
import { useStableCallback } from '../../shared/drawing/memo.ts';
import { DecidedLog, LogRow, NoteText } from './Row.tsx';
import { WORDY_NAMES } from './columns.ts';
import { footerHeight, notedColumns } from './note-layout.ts';
import { type RowNote, rowNotes } from './row-notes.ts';
import { exchangeAt, type LogExchange } from './exchange.ts';
import { Exchange } from './ExchangeView.tsx';
import { type RowHeights, rowHeights } from './row-heights.ts';
import { MARK_LABELS, type LogsScene, logsScene } from './scene.ts';
import './view.css';
import './main.css';

const CLASSES = {
  usual: 'logs',
  narrow: 'logs logs-narrow',
  close: 'logs logs-narrow logs-close',
  tight: 'logs logs-narrow logs-close logs-tight',
  large: 'logs logs-main',
  slender: 'logs logs-main logs-slender',
};
/** Cells narrower than this (px) use tighter letter spacing. */
const SLIM = 56;
/** In less (px), as in half a phone, the logs need the room of the message. */
const NARROWEST = 260;

export function LogsView(props: PanelProps): ReactElement {
  return props.isMain ? <MainLogs {...props} /> : <LogTable {...props} />;
}

/** The logs as the main picture, with the message that the reader is looking at. */
function MainLogs(props: PanelProps): ReactElement {
  const { branch, moment, selection, isPlaying } = props;
  const viewModel = useCompleteViewModel(props.viewModel);
  const marks = useMarks();
  const selected = selection?.kind === 'message' ? selection.id : undefined;
  const exchange = useMemo(
    () => exchangeAt(branch, moment.index, viewModel, { ...marks, selected, isPlaying }),
    [branch, moment, viewModel, marks, selected, isPlaying],
  );
  return <LogTable {...props} exchange={exchange} />;
}

/** The newest entries that fit, or those that the message is about; buttons go to the others. */
function LogTable(props: PanelProps & { readonly exchange?: LogExchange | undefined }): ReactElement {
  const { moment, event, viewModel, other, selection, onSelect, isMain, pickable, exchange } = props;
  const { facts } = props.protocol;
  const marks = useMarks();
  const root = useRef<HTMLElement>(null);
  const size = useSize(root);
  // Undefined follows the newest entries.
  const [scrolled, setScrolled] = useState<number>();
  const [tabStop, setTabStop] = useState<{ readonly node: NodeId; readonly index: number }>();

  const width = size?.width ?? 0;
  const request = width >= NARROWEST || props.isPresented ? exchange?.request : undefined;
  const compared = request ? Math.min(request.index, request.against ?? Infinity) : marks.firstLogIndex;
  const from = scrolled ?? compared;
  const { columns, inRows, below, overhang, footer } = useMemo(() => {
    const runs = [{ moment, viewModel }, ...(other ? [other] : [])];
    const sides = runs.map((run, i) => {
      const own = i === 0 ? marks : { ...marks, ...marks.beside };
      const notes = rowNotes(own, run.viewModel, run.moment.world.setup.cluster.ids, isMain === true);
      return notedColumns(i === 0 ? runs : runs.toReversed(), notes, width, from, isMain === true);
    });
    return {
      ...sides[0]!,
      footer: footerHeight(
        sides.map((side) => side.below),
        width,
      ),
    };
  }, [moment, viewModel, other, marks, width, from, isMain]);
  const isDue = (note: RowNote): boolean => note.from <= moment.index && moment.index <= marks.subject!.at;
  const { layout, names, first, newest, widths } = columns;
  const fit = widths.length;
  const scene = useMemo(
    () => logsScene(moment, event, { viewModel, facts }, first, fit),
    [moment, event, viewModel, facts, first, fit],
  );

  const go = (by: number) => {
    const to = first + Math.max(by, -scene.earlier);
    setScrolled(to >= newest && (compared ?? newest) >= newest ? undefined : to);
  };
  const pressEntry = useStableCallback((node: NodeId, index: number) => {
    setTabStop({ node, index });
    const same = selection?.kind === 'entry' && selection.node === node && selection.index === index;
    onSelect(same ? undefined : { kind: 'entry', node, index });
  });
  const walk = (event: KeyboardEvent) => {
    const at = (event.target as HTMLElement).dataset.entry?.split(' ');
    const [node, index] = [at?.[0], Number(at?.[1])];
    if (node === undefined) return;
    const row = scene.rows.findIndex(({ id }) => id === node);
    const steps: Readonly<Record<string, readonly [number, number]>> = {
      ArrowLeft: [0, -1],
      ArrowRight: [0, 1],
      ArrowUp: [-1, 0],
      ArrowDown: [1, 0],
    };
    const step = steps[event.key];
    if (!step) return;
    event.preventDefault();
    event.stopPropagation();
    const there = scene.rows[row + step[0]] ?? scene.rows[row]!;
    // A snapshot counts as one cell.
    const to = { node: there.id, index: Math.max(index + step[1], there.snapshot?.index ?? 0) };
    const next = root.current?.querySelector<HTMLElement>(
      `[data-entry="${CSS.escape(to.node)} ${to.index}"]`,
    );
    if (!next) return;
    setTabStop(to);
    next.focus();
  };

  const stop = stopOf(scene, tabStop);
  const rowOf = (node: NodeId): number => scene.rows.findIndex(({ id }) => id === node);
  const wanted = request && ([rowOf(request.message.from), rowOf(request.message.to)] as const);
  const heightsIn = (height: number): RowHeights =>
    rowHeights({ width, height }, scene.rows.length, Boolean(scene.decided), wanted);
  const full = isMain && size ? heightsIn(size.height) : undefined;
  const reduced = full && heightsIn(size!.height - footer);
  // The rows and the message come before the notes.
  const hasFooter = !reduced || (reduced.ends === full.ends && reduced.bottom + footer <= size!.height);
  const heights = hasFooter ? reduced : full;
  const ends = heights?.ends;
  const style = {
    '--names': `${names}px`,
    ...(heights && {
      '--top': `${heights.top}px`,
      '--header': `${heights.header}px`,
      '--decided': `${heights.decided}px`,
    }),
  } as CSSProperties;
  const kinds = [CLASSES[layout]];
  if (Math.min(...widths) < SLIM) kinds.push('logs-slim');
  if (!isMain && scene.rows.length > MANY) kinds.push('panel-many');
  if (layout === 'slender' && names < WORDY_NAMES) kinds.push('logs-terse');
  if (scene.isFirstEpoch) kinds.push('logs-first-epoch');
  if (heights?.isTall) kinds.push('logs-tall');
  if (heights?.isFlat) kinds.push('logs-flat');
  return (
    <Panel ref={root} kind={kinds.join(' ')} title="Logs" {...props} style={style}>
      {size && scene.rows.length > 0 && (
        <>
          <div className="logs-frame">
            {/* eslint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- arrow keys move between the buttons inside */}
            <table onKeyDown={walk} style={{ marginRight: overhang }}>
              <caption className="visually-hidden">
                Logs by index; each cell shows its {scene.epochWord} and its entry
              </caption>
              <thead>
                <tr>
                  <th scope="col">
                    <span className="visually-hidden">Node</span>
                    {scene.earlier > 0 && (
                      <Earlier
                        count={scene.earlier}
                        onPress={() => {
                          go(-Math.max(1, fit - 2));
                        }}
                      />
                    )}
                  </th>
                  {scene.indexes.map((index, i) => (
                    <th
                      key={index}
                      scope="col"
                      className={index <= scene.longest ? 'index' : 'index index-beyond'}
                      style={{ width: widths[i], minWidth: widths[i] }}
                    >
                      {index}
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {scene.decided && heights?.decided !== 0 && (
                  <DecidedLog row={{ ...scene.decided, widths }} first={first} longest={scene.longest} />
                )}
                {scene.rows.map((row, i) => (
                  <LogRow
                    key={row.id}
                    row={{ ...row, widths }}
                    large={
                      heights && {
                        height: heights.rows[i]!.height,
                        shift: heights.rows[i]!.shift,
                        statusRoom: layout === 'large' ? names : Infinity,
                        recedes: ends !== undefined && !ends.includes(i),
                        isMarked: marks.nodes.has(row.id),
                        isPickable: pickable?.nodes.includes(row.id) ?? false,
                      }
                    }
                    first={first}
                    note={inRows.find((note) => note.node === row.id && isDue(note))}
                    selectedIndex={
                      selection?.kind === 'entry' && selection.node === row.id ? selection.index : undefined
                    }
                    tabIndexAt={stop?.node === row.id ? stop.index : undefined}
                    onPress={pressEntry}
                  />
                ))}
              </tbody>
            </table>
            {exchange && ends && heights && (
              <Exchange
                {...{ exchange, ends, heights, columns, viewModel, selection, onSelect }}
                world={moment.world}
              />
            )}
          </div>
          {hasFooter && below.length > 0 && (
            <p className="logs-notes">
              {below.filter(isDue).map((note) => (
                <span key={note.node} className="row-note">
                  {note.node} <NoteText note={note} />
                </span>
              ))}
            </p>
          )}
          <Legend
            scene={scene}
            onLater={() => {
              go(Math.max(1, fit - 2));
            }}
          />
        </>
      )}
    </Panel>
  );
}

/** The cell in the tab order: the last focused one, or else the first. */
function stopOf(
  scene: LogsScene,
  wanted: { readonly node: NodeId; readonly index: number } | undefined,
): { readonly node: NodeId; readonly index: number } | undefined {
  let found: { readonly node: NodeId; readonly index: number } | undefined;
  for (const row of scene.rows) {
    if (row.snapshot) {
      if (wanted?.node === row.id && wanted.index === row.snapshot.index) return wanted;
      found ??= { node: row.id, index: row.snapshot.index };
    }
    for (const cell of row.cells) {
      if (typeof cell !== 'object') continue;
      if (wanted?.node === row.id && wanted.index === cell.index) return wanted;
      found ??= { node: row.id, index: cell.index };
    }
  }
  return found;
}

function Earlier({ count, onPress }: { readonly count: number; readonly onPress: () => void }): ReactElement {
  return (
    <button
      type="button"
      className="logs-scroll"
      aria-label={`Show earlier entries: ${count} before these`}
      onClick={onPress}
    >
      ‹ {count} <span className="logs-scroll-word">earlier</span>
    </button>
  );
}

function Legend({
  scene,
  onLater,
}: {
  readonly scene: LogsScene;
  readonly onLater: () => void;
}): ReactElement {
  const kinds = new Set(scene.rows.flatMap((row) => row.pointers.map((pointer) => pointer.kind)));
  const conflict = scene.rows.some((row) =>
    row.cells.some((cell) => typeof cell === 'object' && cell.conflict),
  );
  const marks = conflict ? (['conflict', ...scene.marks] as const) : scene.marks;
  const by = scene.pointing.join(', ');
  const glyphs: Readonly<Record<string, string>> = {
    known: 'cell-tick',
    repliedTo: 'cell-replied',
    checkpoint: 'cell cell-snapshot',
  };
  return (
    <p className="logs-legend detail">
      {kinds.has('commit') && (
        <span>
          <i className="pointer pointer-commit" aria-hidden="true" /> {scene.commitName}
        </span>
      )}
      {kinds.has('next') && (
        <span>
          <i className="pointer" aria-hidden="true" /> {`nextIndex at ${by}`}
        </span>
      )}
      {kinds.has('match') && (
        <span>
          <i className="pointer pointer-match" aria-hidden="true" /> matchIndex
        </span>
      )}
      {marks.map((mark) => (
        <span key={mark}>
          <i className={glyphs[mark] ?? `cell cell-${mark}`} aria-hidden="true">
            {mark === 'known' ? '✓' : ''}
          </i>{' '}
          {MARK_LABELS[mark]}
        </span>
      ))}
      {scene.later > 0 && (
        <button type="button" className="logs-scroll" onClick={onLater}>
          {scene.later} later ›
        </button>
      )}
    </p>
  );
}
