/** Draws what is wrong with the network beside the logs, and lets the reader cut, rejoin and heal it. */
import { type ReactElement, type RefObject, useEffect, useState } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { linkAt } from '../../../shared/input/link-at.ts';
import type { NetworkProps } from '../../../shared/input/network-input.ts';
import type { Selection } from '../../../shared/input/selection.ts';
import { joinActions } from '../../../shared/partition/join.ts';
import { rowLine, type Rows } from '../../../shared/partition/gesture.ts';
import { HealButton } from '../../../shared/partition/HealButton.tsx';
import { boundariesOf } from '../../../shared/partition/row-cuts.ts';
import { Strokes } from '../../../shared/partition/Strokes.tsx';
import { useMarks } from '../../../shared/subject/marks.ts';
import type { LinkState } from '../link-state.ts';
import { Losses } from '../Losses.tsx';
import type { ArcFigure } from './arcs.ts';
import { linksOf } from './broken-links.ts';
import type { LogsDisplay } from './display.ts';
import { Links } from './Links.tsx';

/**
 * The nodes whose links are on offer: the one that was last pointed at, so that the pointer can go on to one of its links,
 * or none in particular once the pointer has entered the column of messages by another way.
 */
function useOfferedLinks(
  root: RefObject<HTMLElement | null>,
  isOffering: boolean,
): readonly NodeId[] | undefined {
  const [offered, setOffered] = useState<NodeId>();
  useEffect(() => {
    if (!isOffering) return undefined;
    const element = root.current!;
    const move = ({ type, pointerType, target, clientX }: PointerEvent): void => {
      // A mouse is also over a picture that has appeared beneath it.
      if (type === 'pointerover' && pointerType === 'mouse') return;
      if ((target as Element).closest('[data-message]')) return;
      const id = (target as Element).closest<HTMLElement>('[data-node]')?.dataset.node;
      const servers = element.querySelector('[data-node]')!.getBoundingClientRect();
      setOffered((before) => id ?? (clientX > servers.right ? undefined : (before ?? '')));
    };
    const leave = ({ pointerType }: PointerEvent): void => {
      if (pointerType === 'mouse') setOffered(undefined);
    };
    const listening = new AbortController();
    for (const type of ['pointerover', 'pointermove'] as const)
      element.addEventListener(type, move, listening);
    element.addEventListener('pointerleave', leave, listening);
    // A finger leaves after each tap, so its offer lasts until it touches something else.
    const pressElsewhere = ({ target }: PointerEvent): void => {
      if (!element.contains(target as Node)) setOffered(undefined);
    };
    addEventListener('pointerdown', pressElsewhere, listening);
    return () => {
      listening.abort();
      setOffered(undefined);
    };
  }, [root, isOffering]);
  return offered === undefined ? undefined : offered ? [offered] : [];
}

interface Props extends NetworkProps {
  readonly root: RefObject<HTMLElement | null>;
  readonly display: LogsDisplay;
  readonly figure: ArcFigure;
  readonly isPlaying: boolean;
}

export function Faults(props: Props): ReactElement {
  const { root, moment, branch, playhead, display, figure, selection, onSelect, onAct, onPartition } = props;
  const { layout, right } = display;
  const { world } = moment;
  const { ring, groups, clients, heights } = layout;
  const { invited } = useMarks();
  const selected = selection?.kind === 'link' ? [selection.from, selection.to] : [];
  // While a question or a move waits, the pointer is on its way to a node.
  const offersLinks = onPartition !== undefined && !props.pickable && !invited;
  const offered = useOfferedLinks(root, offersLinks);
  const links = linksOf(world, layout, selected.length > 0 ? selected : offered);
  const rows: Rows = { ids: ring, edges: heights.edges, span: [0, right], sides: groups };
  const guide = invited?.groups && {
    groups: invited.groups,
    lines: boundariesOf(ring, invited.groups).map((i) => rowLine(rows, i)),
  };
  const join = (node: NodeId, servers: readonly NodeId[]): void => {
    const side = [
      ...servers,
      ...clients.flatMap(([id, reached]) => (reached.some((i) => groups[i] === servers) ? id : [])),
    ];
    onAct(...joinActions(world, node, side));
  };
  const canHeal =
    onPartition &&
    !props.omitsHeal &&
    (!props.compact || invited?.heals) &&
    world.cuts.some((bits) => bits !== 0);
  return (
    <>
      <Links {...{ layout, figure, links, selected, right }} />
      <Strokes
        {...{ root, world, rows, guide, onPartition }}
        onJoin={join}
        onPress={(at) => {
          const nearestOf = (some: readonly Pick<LinkState, 'from' | 'to'>[]): Selection | undefined =>
            linkAt(
              some.map(({ from, to }) => ({ from, to, line: figure.pathOf(from, to) })),
              at,
            );
          // A press that just misses a message means its link, even if another one passes nearer.
          const used = offered?.length ? [] : world.inFlight.filter(figure.linkOf);
          onSelect(nearestOf(used) ?? nearestOf([...links, ...world.inFlight.filter(figure.linkOf)]));
        }}
      />
      {props.isPlaying && <Losses {...{ branch, moment, playhead, figure }} />}
      {canHeal && <HealButton onHeal={() => onAct({ kind: 'heal' })} isSmall />}
    </>
  );
}
