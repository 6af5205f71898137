/** A sample of each mark, drawn by the component that draws it in the figures. Lengths are in px. */
import type { CSSProperties, ReactElement } from 'react';
import { still } from '../../../simulator/timeline/playhead.ts';
import { Ballots } from '../../shared/ballots/Ballots.tsx';
import type { ColumnShape, BallotMark } from '../../shared/ballots/column-shape.ts';
import type { BallotsDisplay } from '../../shared/ballots/display.ts';
import { NoteColumn } from '../../shared/logs/NoteColumn.tsx';
import { Ring } from '../../shared/node/Ring.tsx';
import { MARK_SYMBOLS } from '../../shared/drawing/Symbols.tsx';
import { MessageToken } from '../../shared/arrows/MessageToken.tsx';
import { faceOnLink } from '../../shared/arrows/token-face.ts';
import type { TokenShape } from '../../shared/arrows/token-shape.ts';
import { hueOf, hueOfTone, hueStyle } from '../../shared/drawing/epoch.ts';
import { NodeToken } from '../../shared/node/NodeToken.tsx';
import { blankToken, type TokenLook } from '../../shared/node/token.ts';
import { RowDivider } from '../../shared/partition/RowDivider.tsx';
import { cellIn, type CellShape, cellShapeOf } from '../../shared/value/cell-shape.ts';
import { EntryList } from '../../shared/value/EntryList.tsx';
import '../../shared/node/network.css';
import '../../shared/logs/logs.css';
import '../../shared/arrows/messages.css';
import '../../shared/partition/partition.css';

/** The size of a sample, as in view.css. */
const [WIDTH, HEIGHT] = [88, 56];
const CENTER = { x: WIDTH / 2, y: HEIGHT / 2 };
const RADIUS = 15;
const HUE = hueOf(2);
const AT_REST = still(0);
const ignore = (): void => undefined;

const node = (look: Partial<TokenLook> = {}): ReactElement => (
  <NodeToken
    token={{ ...blankToken('S1'), hue: HUE, isPlain: false, ...look }}
    box={{ width: 2 * RADIUS, height: 2 * RADIUS, fontSize: 13, indent: 0 }}
    place={{ left: CENTER.x - RADIUS, top: CENTER.y - RADIUS }}
    isSample
  />
);

/** The parts of a node that only the network draws. */
const onNode = (children: ReactElement): ReactElement => (
  <div className="network">
    <div
      className="node"
      style={
        {
          left: CENTER.x,
          top: CENTER.y,
          '--r': `${RADIUS - 3}px`,
          ...hueStyle(HUE),
        } as CSSProperties
      }
    >
      {children}
    </div>
  </div>
);

function message(
  x: number,
  look: Pick<TokenShape, 'shape' | 'wording' | 'hue'>,
  hasHead = false,
): ReactElement {
  const at = { x, y: CENTER.y };
  const token: TokenShape = {
    ...{ id: x, from: '', to: '', label: '', name: '', says: '', sentAt: 0, endsAt: 1, path: [at] },
    ...{ lost: false, isDelayed: false, isForged: false, aim: { ...at, x: WIDTH }, ...look },
  };
  return (
    <MessageToken
      {...{ at, crowd: [token], face: faceOnLink(token, 12), playhead: AT_REST, earlier: { current: [] } }}
      {...{ shift: undefined, selected: undefined, isLanding: false, isTabStop: false }}
      heading={hasHead ? { x: 1, y: 0 } : undefined}
      onPress={ignore}
      onDrop={ignore}
    />
  );
}

/** One entry for each list of marks. Several have room only for their epoch. */
const entries = (text: string, ...marks: readonly NonNullable<CellShape['marks']>[]): ReactElement => (
  <EntryList
    cells={marks.map((own) =>
      cellIn(
        { text, epoch: 2, marks: own },
        marks.length > 2 ? { width: 24, height: 24 } : { width: marks.length > 1 ? 38 : 52, height: 36 },
        { fontSize: 14 },
      ),
    )}
  />
);

const column = (left: number, kind: BallotMark['kind'], y = CENTER.y): ColumnShape => ({
  ...{ key: String(left), kind: 'narrow', number: 2, left, width: 40, x: 20, cellWidth: 36, hue: HUE },
  ...{ title: '', by: '', phases: [], proposal: undefined, outcome: undefined, outlines: [] },
  votes: [
    {
      node: '',
      kind,
      x: 20,
      y,
      isUnheard: false,
      cell: { ...cellIn({ text: 'cat' }, { width: 36, height: 26 }, { fontSize: 14 }), hue: HUE },
    },
  ],
});

/** Parts of a ballot board that has neither heads nor paper. */
const ballots = (parts: Partial<BallotsDisplay>): ReactElement => (
  <Ballots
    display={{
      frame: { left: 0, right: WIDTH, top: 0, head: 0, rowHeight: HEIGHT, start: 2 },
      ...{ bottom: 0, right: WIDTH, barHeight: 20 },
      ...{ columns: [], feet: [], promises: [], quorums: [], adoptions: [], ...parts },
    }}
  />
);

const MEMBERS = ['S1', 'S2', 'S3'];

/** The marks by name. */
export const marks = {
  server: (
    <>
      {onNode(<Ring startedAt={-3} dueAt={7} heldSince={undefined} playhead={AT_REST} bar={false} />)}
      {node()}
    </>
  ),
  leader: node({ mark: 'crown' }),
  candidate: node({ mark: 'question' }),
  down: node({ up: false }),
  client: node({ id: 'C1', mark: 'client', isClient: true, hue: hueOfTone('gold') }),
  traitor: node({ mark: 'mask' }),
  message: (
    <div className="flights">
      {message(
        CENTER.x - 5,
        {
          shape: 'request',
          hue: HUE,
          wording: {
            text: '',
            cells: [cellShapeOf({ text: 'X=5', epoch: 2 }, { fontSize: 13, room: WIDTH })],
          },
        },
        true,
      )}
    </div>
  ),
  replies: (
    <div className="flights">
      {message(18, { shape: 'success', hue: hueOfTone('ok'), wording: { text: '✓' } })}
      {message(46, { shape: 'refusal', hue: hueOfTone('bad'), wording: { text: '' } })}
      {message(72, { shape: 'heartbeat', hue: HUE, wording: { text: '' } })}
    </div>
  ),
  partition: (
    <svg width={WIDTH} height={HEIGHT}>
      <RowDivider left={8} right={WIDTH - 8} y={CENTER.y} />
    </svg>
  ),
  quorum: (
    <NoteColumn
      layout={{
        ...{ ring: MEMBERS, width: WIDTH, height: HEIGHT },
        heights: {
          header: { top: 0, height: 0 },
          rows: MEMBERS.map((_, i) => ({ top: 4 + 16 * i, height: 16 })),
          ends: undefined,
        },
      }}
      notes={[{ nodes: MEMBERS, text: '', cells: [], tone: 'ok', isQuorum: true }]}
      {...{ rails: [], below: [], left: 28, fontSize: 12 }}
    />
  ),
  events: (
    <svg width={WIDTH} height={HEIGHT}>
      {(['timeout', 'settled', 'violation'] as const).map((kind, i) => (
        <g key={kind} transform={`translate(${18 + 25 * i} ${CENTER.y})`}>
          {MARK_SYMBOLS[kind]}
        </g>
      ))}
    </svg>
  ),
  promise: ballots({
    promises: [{ node: '', y: CENTER.y, width: 80, closed: 44, hue: HUE, label: '2', isUnheard: false }],
  }),
  vote: ballots({ columns: [column(2, 'overwritten'), column(46, 'stored')] }),
  chosen: ballots({
    columns: [{ ...column(24, 'stored'), outcome: 'chosen', outlines: [{ top: 9, height: 38 }] }],
  }),
  adoption: ballots({
    columns: [column(2, 'stored', 40), column(46, 'stored', 14)],
    adoptions: [
      {
        path: [
          { x: 16, y: 27 },
          { x: 16, y: 14 },
          { x: 47, y: 14 },
        ],
        isIgnored: false,
      },
    ],
  }),
  entry: entries('X=5', []),
  committed: entries('X=5', ['committed']),
  known: entries('X=5', ['known']),
  broken: entries('X=5', ['conflict'], ['unsynced'], ['deleted']),
  phases: entries('X=5', ['pre-prepared'], ['prepared']),
  members: entries('123', ['members']),
  snapshot: entries('1–5', ['snapshot']),
} as const;

/** The name of a mark. */
export type MarkName = keyof typeof marks;
