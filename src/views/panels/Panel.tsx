/**
 * Shared parts of the panels below the network figure. Each panel is a folder whose `panel.ts` gives its
 * name, availability and loader; `panels.ts` lists them all.
 */
import {
  type ComponentType,
  createContext,
  type CSSProperties,
  type ReactElement,
  type ReactNode,
  type Ref,
  use,
  useMemo,
} from 'react';
import type { RunEvent, ViewModel } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { NodeId, World } from '../../engine/world.ts';
import type { Branch, Moment } from '../../simulator/timeline/timeline.ts';
import type { Pickable } from '../shared/input/network-input.ts';
import type { Selection } from '../shared/input/selection.ts';
import { useStableCallback } from '../shared/drawing/memo.ts';
import { NodeToken, tokenEmphasis } from '../shared/node/NodeToken.tsx';
import { tokenBox, tokenOf } from '../shared/node/token.ts';
import type { PartitionInput } from '../shared/partition/RowPartition.tsx';
import { useMarks } from '../shared/subject/marks.ts';
import type { Playhead } from '../../simulator/timeline/playhead.ts';
import './panel.css';

/** The props of every panel. Protocol-specific content comes from `viewModel`. */
export interface PanelProps extends PartitionInput {
  readonly moment: Moment;
  /** The previous moment and the event since, for animating changes. */
  readonly before: Moment | undefined;
  readonly event: RunEvent | undefined;
  /** The run's moments, for looking back. */
  readonly branch: Branch;
  readonly protocol: Protocol;
  readonly viewModel: ViewModel;
  /** What an epoch is called. */
  readonly epoch: string;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  /** Pressing a node answers a question instead of selecting it. */
  readonly pickable?: Pickable | undefined;
  /** It is the main picture, and fills the room that the network would have. */
  readonly isMain?: boolean | undefined;
  readonly playhead?: Playhead | undefined;
  readonly isPlaying?: boolean | undefined;
  /** Identifies the figure if there are several. */
  readonly of?: string | undefined;
  /** The run that is shown beside this one, for panels that line up with it. */
  readonly other?: { readonly moment: Moment; readonly viewModel: ViewModel } | undefined;
  /** In presentation mode, where a panel cannot scroll. */
  readonly isPresented?: boolean | undefined;
  /** Content for the left end of the header. */
  readonly head?: ReactNode;
  /** The viewpoint node. */
  readonly viewpoint?: NodeId | undefined;
}

/** A panel's registration. */
export interface PanelKind {
  /** Its name in lesson source. */
  readonly id: string;
  /** Its tab label. */
  readonly title: string;
  readonly isAvailable: (viewModel: ViewModel, world: World) => boolean;
  /** It is never the only panel, unless a lesson asks for it. */
  readonly isExtra?: true;
  /** It appears only if a lesson asks for it and for no other panel. */
  readonly isFallback?: true;
  /** It is only a few lines high, so a phone can keep it in view together with the network. */
  readonly isLow?: true;
  /** It needs a phone's whole width, so the panels of two runs are stacked and cannot both stay in view. */
  readonly isWide?: true;
  /** Whether it can be read in a column of about 260 px. If that holds throughout a step, it stands beside the picture. */
  readonly isNarrow?: (viewModel: ViewModel, moment: Moment) => boolean;
  readonly View: ComponentType<PanelProps>;
}

/** The node that is selected. */
export const selectedNode = ({ selection }: Pick<PanelProps, 'selection'>): NodeId | undefined =>
  selection?.kind === 'node' ? selection.id : undefined;

/** Provides the selection and click handler to the node names in a panel. */
const Names = createContext<{
  readonly selected: NodeId | undefined;
  readonly press: (id: NodeId) => void;
  /** The panel's props, if it is the main picture. */
  readonly main?: Passed | undefined;
}>({ selected: undefined, press: () => undefined });

/** The props that a panel forwards unchanged. */
type Passed = Pick<
  PanelProps,
  'of' | 'head' | 'selection' | 'onSelect' | 'pickable' | 'isMain' | 'moment' | 'viewModel' | 'viewpoint'
>;

/** More rows than this use the dense layout. */
export const MANY = 5;

/** A panel's frame and header. */
export function Panel(
  props: Passed & {
    readonly ref?: Ref<HTMLElement>;
    readonly style?: CSSProperties;
    /** CSS class names. */
    readonly kind: string;
    readonly title: string;
    readonly children: ReactNode;
  },
): ReactElement {
  const { ref, style, kind, title, of, head, onSelect, pickable, isMain, children } = props;
  const selected = selectedNode(props);
  const press = useStableCallback((id: NodeId) =>
    isMain && pickable ? pickable.onPick(id) : onSelect(selected === id ? undefined : { kind: 'node', id }),
  );
  const main = isMain ? props : undefined;
  const names = useMemo(() => ({ selected, press, main }), [selected, press, main]);
  return (
    <section
      ref={ref}
      className={`panel ${kind}`}
      style={style}
      aria-label={of === undefined ? title : `${title}, ${of}`}
    >
      {Boolean(head) && <div className="panel-head player-only">{head}</div>}
      <Names value={names}>{children}</Names>
    </section>
  );
}

/** A scroll container, focusable for keyboard users. */
export function Scrolling(props: { readonly label: string; readonly children: ReactNode }): ReactElement {
  return (
    // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region
    <div className="panel-frame" tabIndex={0} role="group" aria-label={props.label}>
      {props.children}
    </div>
  );
}

/** A panel with one table row per node and a summary sentence. */
export function NodeTable(
  props: Passed & {
    readonly ref?: Ref<HTMLElement>;
    readonly kind: string;
    readonly title: string;
    readonly caption: string;
    /** The column headers. */
    readonly columns: ReactNode;
    /** Its rows; without any there is no table. */
    readonly rows: readonly ReactElement[];
    /** The summary paragraph. */
    readonly says: ReactElement;
  },
): ReactElement {
  const { kind, title, caption, columns, rows, says, ...rest } = props;
  return (
    <Panel {...rest} kind={rows.length > MANY ? `${kind} panel-many` : kind} title={title}>
      {rows.length > 0 && (
        <Scrolling label={title}>
          <table>
            <caption className="visually-hidden">{caption}</caption>
            <thead>
              <tr>{columns}</tr>
            </thead>
            <tbody>{rows}</tbody>
          </table>
        </Scrolling>
      )}
      {says}
    </Panel>
  );
}

/** The height in px of the lowest row that a table has. */
const LOW_ROW = 25;

interface NodeNameProps {
  readonly id: NodeId;
  /** The label in a supporting picture. Defaults to the id. */
  readonly children?: ReactNode;
  /** In px. */
  readonly rowHeight?: number;
}

/** A row header that toggles the node's selection. In the main picture it is the node itself, and elsewhere only its name. */
export function NodeName({ id, children = id, rowHeight = LOW_ROW }: NodeNameProps): ReactElement {
  const { selected, press, main } = use(Names);
  const marks = useMarks();
  return main ? (
    <NodeToken
      token={tokenOf(id, main.moment.world, main.viewModel, main.viewpoint)}
      box={tokenBox(id, rowHeight)}
      {...tokenEmphasis(id, marks, main)}
      onPress={press}
    />
  ) : (
    <button
      type="button"
      className="panel-name"
      data-name={id}
      translate={children === id ? 'no' : undefined}
      aria-pressed={selected === id}
      onClick={() => press(id)}
    >
      {children}
    </button>
  );
}
