/**
 * Props and input handling shared by all main views: selecting, arrow key navigation and dropping messages.
 */
import { type KeyboardEvent, type RefObject, useState } from 'react';
import type { Action } from '../../../engine/action.ts';
import type { Facts } from '../../../engine/facts.ts';
import type { ViewModel, Quorum } from '../../../engine/view-model.ts';
import { findInFlight, type NodeId } from '../../../engine/world.ts';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import type { Selection } from './selection.ts';
import { wasPointedAt } from './pointed-element.ts';
import { useStableCallback } from '../drawing/memo.ts';

/** The nodes that are options of the open question, and the handler that answers it. */
export interface Pickable {
  readonly nodes: readonly NodeId[];
  readonly onPick: (node: NodeId) => void;
}

/** The props of a main view. Protocol-specific content comes from `facts` and `viewModel`. */
export interface NetworkProps {
  readonly moment: Moment;
  /** The run that led to the moment. */
  readonly branch?: Branch | undefined;
  /** A panel shows the logs, with the labels of their entries. */
  readonly hasLogsPanel?: boolean | undefined;
  readonly facts: Facts;
  readonly viewModel: ViewModel;
  readonly playhead: Playhead;
  readonly selection: Selection | undefined;
  /** The quorums to highlight. */
  readonly quorums: readonly Quorum[];
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly onAct: (...actions: readonly Action[]) => void;
  /** Called with the groups that a drag separates. Omit it to disable dragging. */
  readonly onPartition?: ((groups: readonly (readonly NodeId[])[]) => void) | undefined;
  /** The picture has no Heal button. */
  readonly omitsHeal?: boolean | undefined;
  /** The reader controls delivery, so messages wait at their receivers. */
  readonly isManual?: boolean | undefined;
  /** A task counts each action as a move, and has its own controls. */
  readonly isTask?: boolean | undefined;
  /** No lesson says what the picture is about. */
  readonly isFreePlay?: boolean | undefined;
  /** Shows fewer labels. */
  readonly compact?: boolean | undefined;
  /** Pressing a node answers a question instead of selecting it. */
  readonly pickable?: Pickable | undefined;
}

/** Stable event handlers for nodes and messages. */
export interface NetworkInput {
  /** The node in the tab order. */
  readonly stop: NodeId | undefined;
  readonly press: (node: NodeId) => void;
  readonly walk: (node: NodeId, event: KeyboardEvent) => void;
  readonly pressMessage: (message: number, crowd?: readonly number[]) => void;
  readonly dropMessage: (message: number) => void;
}

const WALK: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** `order` is the navigation order of the `data-node` elements in `root`. */
export function useNetworkInput(
  root: RefObject<HTMLElement | null>,
  order: readonly NodeId[],
  {
    moment,
    selection,
    onSelect,
    onAct,
    pickable,
  }: Pick<NetworkProps, 'moment' | 'selection' | 'onSelect' | 'onAct' | 'pickable'>,
): NetworkInput {
  const [tabStop, setTabStop] = useState<NodeId>();
  const nodeShapeOf = (id: NodeId): HTMLElement | null | undefined =>
    root.current?.querySelector<HTMLElement>(`[data-node="${CSS.escape(id)}"]`);
  const press = useStableCallback((id: NodeId) => {
    setTabStop(id);
    if (pickable) pickable.onPick(id);
    else onSelect(selection?.kind === 'node' && selection.id === id ? undefined : { kind: 'node', id });
  });
  const walk = useStableCallback((id: NodeId, event: KeyboardEvent) => {
    const step = WALK[event.key];
    const at =
      event.key === 'Home' ? 0 : event.key === 'End' ? order.length - 1 : step && order.indexOf(id) + step;
    if (at === undefined || wasPointedAt(event.currentTarget)) return;
    event.preventDefault();
    event.stopPropagation();
    const next = order[(at + order.length) % order.length];
    if (next === undefined) return;
    setTabStop(next);
    nodeShapeOf(next)?.focus();
  });
  const pressMessage = useStableCallback((id: number, crowd?: readonly number[]) => {
    onSelect(
      selection?.kind === 'message' && selection.id === id
        ? undefined
        : { kind: 'message', id, ...(crowd && { crowd }) },
    );
  });
  const dropMessage = useStableCallback((message: number) => {
    // Move focus to another message, or to this one's sender.
    const all = [...(root.current?.querySelectorAll<HTMLElement>('[data-message]') ?? [])];
    const at = all.findIndex(({ dataset }) => dataset.message === String(message));
    const next = all[at + 1] ?? all[at - 1] ?? nodeShapeOf(findInFlight(moment.world, message)?.from ?? '');
    next?.focus();
    onAct({ kind: 'drop', message });
  });
  const stop = tabStop !== undefined && order.includes(tabStop) ? tabStop : order[0];
  return { stop, press, walk, pressMessage, dropMessage };
}
