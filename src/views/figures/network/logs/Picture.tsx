/** Draws the columns of the logs' picture, and takes their input. */
import { type ReactElement, type RefObject, useMemo } from 'react';
import { useStableCallback } from '../../../shared/drawing/memo.ts';
import { type NetworkProps, useNetworkInput } from '../../../shared/input/network-input.ts';
import { type LogColumn, unfoldedFrom } from '../../../shared/logs/columns.ts';
import { keyOf } from '../../../shared/logs/key.ts';
import { Counts, Indexes, Key, Region } from '../../../shared/logs/Margins.tsx';
import { NoteColumn } from '../../../shared/logs/NoteColumn.tsx';
import { LogRow } from '../../../shared/logs/Row.tsx';
import { useEntryFocus } from '../../../shared/value/useEntryFocus.ts';
import { NetworkNodes } from '../NetworkNodes.tsx';
import { arcFigure } from './arcs.ts';
import type { LogsDisplay } from './display.ts';
import { Traffic } from './Traffic.tsx';
import { Faults } from './Faults.tsx';

/** The room that the Heal button takes from the key, in px. */
const HEAL = 56;

interface PictureProps extends NetworkProps {
  readonly isPlain?: boolean | undefined;
  readonly root: RefObject<HTMLDivElement | null>;
  readonly display: LogsDisplay;
  readonly isPlaying: boolean;
  /** One message is drawn between the logs, and the others are left out. */
  readonly isCompared: boolean;
  readonly from: number | undefined;
  readonly onUnfold: (from: number | undefined) => void;
}

export function Picture(props: PictureProps): ReactElement {
  const { root, display, moment, viewModel, playhead, selection, pickable, isPlaying, isPlain } = props;
  const { layout, columns, nodes, rows, reading, captions } = display;
  const figure = useMemo(() => arcFigure(layout, viewModel, !isPlain), [layout, viewModel, isPlain]);
  const { stop, press, walk, ...ofMessages } = useNetworkInput(
    root,
    [...layout.ring, ...layout.aside],
    props,
  );
  const entries = rows.flatMap(({ id, slots }) =>
    slots.flatMap(({ index, isEntry }) => (isEntry ? { node: id, index } : [])),
  );
  const focus = useEntryFocus(entries, props);
  const unfold = useStableCallback((column: LogColumn) =>
    props.onUnfold(unfoldedFrom(columns, column, props.from)),
  );
  const left = columns[0]!.left;
  const isCut = moment.world.cuts.some((bits) => bits !== 0);
  const key = keyOf(rows, reading, !isPlaying, layout.width - left - (isCut ? HEAL : 0)).slice(
    0,
    isPlain ? 1 : undefined,
  );
  // Rows keep their order in the document, so that they can glide.
  const inOrder = <T extends { readonly id: string }>(some: readonly T[]): readonly T[] =>
    moment.world.setup.cluster.ids.flatMap((id) => some.find((one) => one.id === id) ?? []);
  return (
    <>
      <Faults {...props} figure={figure} />
      <Region key={layout.groups.join('|')} pieces={display.region} />
      <Indexes
        {...{ columns }}
        strip={layout.heights.header}
        floor={Math.min(...[...reading.logs.values()].map(({ first }) => first))}
        onUnfold={unfold}
      />
      <NetworkNodes shapes={inOrder(nodes)} {...{ playhead, selection, pickable, stop, press, walk }} />
      {captions.map(({ text, x, y }) => (
        <span key={y} className="log-caption" style={{ left: x, top: y }} aria-hidden="true">
          {text}
        </span>
      ))}
      {!props.isCompared && (
        <Traffic key={layout.ring.join(' ')} {...props} {...ofMessages} figure={figure} />
      )}
      {/* eslint-disable-next-line jsx-a11y/no-static-element-interactions -- arrow keys move between the buttons inside */}
      <div onKeyDown={focus.onKeyDown}>
        {inOrder(rows).map((row) => (
          <LogRow
            key={row.id}
            {...{ row, playhead }}
            selected={selection?.kind === 'entry' && selection.node === row.id ? selection.index : undefined}
            tabStop={focus.tabStop?.node === row.id ? focus.tabStop.index : undefined}
            onPress={focus.press}
          />
        ))}
      </div>
      <NoteColumn
        {...{ layout }}
        rails={display.rails}
        notes={display.notes}
        below={display.below}
        belowTop={display.belowTop}
        left={display.right}
        fontSize={display.fontSize}
      />
      {display.counts.length > 0 && <Counts counts={display.counts} top={display.countsTop} />}
      {Number.isFinite(display.keyTop) && <Key items={key} left={left} top={display.keyTop} />}
    </>
  );
}
