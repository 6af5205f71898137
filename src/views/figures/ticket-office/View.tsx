/** The theater view: ticket machines, customers and seats. */
import { type KeyboardEvent, type ReactElement, useCallback, useMemo, useRef } from 'react';
import { plural } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import { Messages } from '../../shared/arrows/Messages.tsx';
import { type PartsOf, useArrangement } from '../../shared/arrows/useArrangement.ts';
import { useFontSizes } from '../../shared/drawing/font-sizes.ts';
import { footprintStyle } from '../../shared/drawing/footprint-style.ts';
import { pathThrough, type Point } from '../../shared/drawing/geometry.ts';
import { useSize } from '../../shared/drawing/size.ts';
import { type NetworkProps, useNetworkInput } from '../../shared/input/network-input.ts';
import { linkAt } from '../../shared/input/link-at.ts';
import { LinkGap } from '../../shared/partition/LinkGap.tsx';
import { Partition } from '../../shared/partition/Partition.tsx';
import { useMarks } from '../../shared/subject/marks.ts';
import { Guest } from './Guest.tsx';
import { linksOf, messagesOf } from './links.ts';
import { Machine } from './Machine.tsx';
import { placedNodes, theaterParts } from './parts.ts';
import { ticketOfficeDisplay } from './display.ts';
import { unusedMachines } from './unused.ts';
import '../../shared/drawing/faces.css';
import './view.css';

/** Below this width (px), a person's name does not fit on the shirt. */
const SMALL = 70;

/** The theater. Fills its container. */
export function TicketOfficeView(props: NetworkProps): ReactElement {
  const { moment, facts, viewModel, playhead, selection, pickable, onSelect } = props;
  const { world } = moment;
  const marks = useMarks();
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const { smallest } = useFontSizes(root);
  const display = useMemo(
    () =>
      size?.width && size.height
        ? ticketOfficeDisplay(moment, { facts, viewModel }, size, smallest)
        : undefined,
    [moment, facts, viewModel, size, smallest],
  );
  const unused = useMemo(
    () => (viewModel.isConnected?.(moment.world) ? [] : unusedMachines(moment, facts, marks)),
    [moment, facts, viewModel, marks],
  );
  const annotations = useMemo(
    () => display && messagesOf(display, moment, viewModel, marks, unused),
    [display, moment, viewModel, marks, unused],
  );
  const placed = useMemo(() => display && placedNodes(display), [display]);
  const isCut = world.cuts.some((bits) => bits !== 0);
  const drawn = useMemo(() => world.setup.cluster.ids.filter((id) => !unused.includes(id)), [world, unused]);
  const links = useMemo(
    () => (display ? linksOf(display, world, viewModel, drawn) : []),
    [display, world, viewModel, drawn],
  );
  const partsOf = useCallback<PartsOf>(
    () => display && theaterParts(display, isCut, links),
    [display, isCut, links],
  );
  const { resting, em, moves } = useArrangement(root, partsOf, annotations, props);

  const selectedEnds = selection?.kind === 'link' ? [selection.from, selection.to] : [];
  const { stop, press, walk, pressMessage, dropMessage } = useNetworkInput(root, drawn, props);
  const buttonOf = (
    base: string,
    id: NodeId,
    { up, says }: { readonly up: boolean; readonly says: string },
  ) => {
    const isSelected = selection?.kind === 'node' && selection.id === id;
    const names = [
      base,
      isSelected && 'ticket-office-selected',
      marks.nodes.has(id) && 'ticket-office-marked',
      pickable?.nodes.includes(id) && 'ticket-office-pickable',
      !up && 'ticket-office-down',
    ];
    return {
      className: names.filter(Boolean).join(' '),
      'data-node': id,
      'data-invited': marks.invited?.nodes.includes(id) || undefined,
      'aria-label': says,
      'aria-pressed': isSelected,
      tabIndex: id === stop ? 0 : -1,
      onClick: () => press(id),
      onKeyDown: (event: KeyboardEvent) => walk(id, event),
    };
  };
  const layout = display?.layout;
  return (
    <div
      ref={root}
      role="group"
      aria-label={`A theater: ${drawn.join(', ')}; ${plural(world.inFlight.length, 'message')} in flight`}
      className={`ticket-office faces${layout && layout.person < SMALL ? ' ticket-office-small' : ''}`}
      style={{ fontSize: layout?.fontSize }}
    >
      {display && layout && annotations && (
        <>
          <svg className="ticket-office-links" aria-hidden="true">
            {links.map(({ from, to, line, cut }) => (
              <g key={`${from} ${to}`}>
                <path
                  className="ticket-office-link"
                  data-selected={(selectedEnds.includes(from) && selectedEnds.includes(to)) || undefined}
                  d={pathThrough(line)}
                />
                <LinkGap line={line} cut={cut} />
              </g>
            ))}
          </svg>
          <p className="ticket-office-floor">{display.remark}</p>
          {display.machines
            .filter(({ id }) => drawn.includes(id))
            .map((machine) => (
              <Machine
                key={machine.id}
                machine={machine}
                hasNote={annotations.notes.some(({ node }) => node === machine.id)}
                place={layout.machines.get(machine.id)!}
                button={buttonOf('ticket-office-machine', machine.id, machine)}
              />
            ))}
          {display.unequal && (
            <span
              className="ticket-office-differ"
              style={{ ...footprintStyle(display.unequal), ...moves.unequal }}
            >
              ≠
            </span>
          )}
          {layout.seats.map((seat, i) => (
            <span key={i} className="ticket-office-seat" style={footprintStyle(seat)}>
              <b>{display.seats[i]}</b>
            </span>
          ))}
          {display.people.map((person) => (
            <Guest
              key={person.name}
              person={person}
              button={
                person.id === undefined ? undefined : buttonOf('ticket-office-person', person.id, person)
              }
            />
          ))}
          <Partition
            {...props}
            root={root}
            layout={display}
            placed={placed}
            healStyle={moves.heal}
            onPress={(at: Point) => onSelect(linkAt(links, at))}
          />
          <Messages
            {...{ resting, em, annotations, playhead, selection, pressMessage, dropMessage }}
            width={layout.width}
          />
        </>
      )}
    </div>
  );
}
