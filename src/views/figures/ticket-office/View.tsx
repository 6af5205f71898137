/** The theater view: ticket machines, customers and seats. */
import { type CSSProperties, type KeyboardEvent, type ReactElement, useMemo, useRef } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import { usePlaying } from '../../shared/motion/motion.ts';
import { Partition } from '../../shared/partition/Partition.tsx';
import { useSize } from '../../shared/drawing/size.ts';
import { nodeLabel } from '../../shared/subject/subject-labels.ts';
import { type NetworkProps, useNetworkInput } from '../../shared/input/network-input.ts';
import { labelPlace, type MachinePlace, type TicketOfficeLayout, ticketOfficeLayout } from './layout.ts';
import { Person } from './Person.tsx';
import {
  isPerson,
  type MachineShape,
  type PersonShape,
  seatsIn,
  statusPlace,
  ticketOfficeScene,
} from './scene.ts';
import { SpeechBubble } from './SpeechBubble.tsx';
import { unusedMachines } from './unused.ts';
import '../../shared/drawing/faces.css';
import './view.css';

/** A box as a CSS style. */
const boxStyle = ({
  x,
  y,
  width,
  height,
}: Pick<MachinePlace, 'x' | 'y' | 'width' | 'height'>): CSSProperties => ({
  translate: `${x}px ${y}px`,
  width,
  height,
});

/** Below this width (px), a person uses the small variant. */
const SMALL = 80;

/** Selection state and handlers for a node. */
interface NodeHandlers {
  readonly selected: boolean;
  readonly marked: boolean;
  /** What the lesson's figure says about the node. */
  readonly label: string | undefined;
  readonly pickable: boolean;
  readonly tabStop: boolean;
  readonly press: (id: NodeId) => void;
  readonly walk: ReturnType<typeof useNetworkInput>['walk'];
}

const namesOf = (base: string, { selected, marked, pickable }: NodeHandlers, up: boolean): string =>
  [
    base,
    selected && 'ticket-office-selected',
    marked && 'ticket-office-marked',
    pickable && 'ticket-office-pickable',
    !up && 'ticket-office-down',
  ]
    .filter(Boolean)
    .join(' ');

const buttonOf = (id: NodeId, says: string, { selected, tabStop, press, walk }: NodeHandlers) =>
  ({
    type: 'button',
    'data-node': id,
    'aria-label': says,
    'aria-pressed': selected,
    tabIndex: tabStop ? 0 : -1,
    onClick: () => press(id),
    onKeyDown: (event: KeyboardEvent) => walk(id, event),
  }) as const;

function Machine({
  machine,
  place,
  handlers,
}: {
  readonly machine: MachineShape;
  readonly place: MachinePlace;
  readonly handlers: NodeHandlers;
}): ReactElement {
  const { id, up, isPaused, leads, lines, rest, says } = machine;
  const labelBox = handlers.label && labelPlace(place, handlers.label);
  return (
    <>
      <button
        {...buttonOf(id, says, handlers)}
        className={namesOf('ticket-office-machine', handlers, up)}
        style={boxStyle(place)}
      >
        <svg viewBox="-50 -24 100 48" aria-hidden="true">
          <rect className="ticket-office-screen" x="-48" y="-22" width="96" height="44" rx="8" />
          <path
            className="ticket-office-line"
            d={
              isPaused
                ? 'M-24-5h12M12-5h12M-6 10h12'
                : up
                  ? 'M-13 5Q0 17 13 5'
                  : 'M-22-10l8 8m0-8l-8 8M14-10l8 8m0-8l-8 8M-10 12h20'
            }
          />
          {up && !isPaused && <path className="ticket-office-eyes" d="M-18-5v.1M18-5v.1" />}
        </svg>
        <b>
          {id}
          {leads && <small> leader</small>}
        </b>
        <i className="ticket-office-slot" />
        <span>{isPaused ? 'paused' : up ? rest : 'down'}</span>
      </button>
      <ul className="ticket-office-book" style={boxStyle(place.seatList)} aria-hidden="true">
        {lines.map(({ seat, owner, isClientSeat }) => (
          <li key={seat} className={isClientSeat ? 'ticket-office-sold' : undefined}>
            <b>{seat}</b>
            {owner}
          </li>
        ))}
      </ul>
      {labelBox && (
        <p className="ticket-office-label" style={boxStyle(labelBox)}>
          <mark>{handlers.label}</mark>
        </p>
      )}
    </>
  );
}

function Guest({
  person,
  layout,
  handlers,
}: {
  readonly person: PersonShape;
  readonly layout: TicketOfficeLayout;
  readonly handlers: NodeHandlers;
}): ReactElement {
  const { id, name, look, at, mood, ticket, status, side, up, says } = person;
  const wide = layout.person;
  // Small figures hold the ticket further out, so that it does not hide faces.
  const reach = wide < SMALL ? { x: 0.66, y: 0.86, rise: 1.7 } : { x: 0.42, y: 0.7, rise: 1 };
  const style = { translate: `${at.x - wide / 2}px ${at.y - wide}px`, width: wide, height: wide };
  const art = <Person look={look} mood={mood} up={up} side={ticket === '' ? 0 : side} />;
  if (id === undefined)
    return (
      <span className="ticket-office-person ticket-office-seated" style={style}>
        {art}
      </span>
    );
  const names = namesOf(`ticket-office-person${ticket === '' ? '' : ' ticket-office-seated'}`, handlers, up);
  return (
    <>
      <button {...buttonOf(id, says, handlers)} className={names} style={style}>
        {art}
        <b>{name}</b>
      </button>
      {(handlers.label ?? status) && (
        <span
          className="ticket-office-status"
          style={{ translate: statusPlace(person, wide, reach.rise) }}
          aria-hidden={!handlers.label}
        >
          {handlers.label ? <mark>{handlers.label}</mark> : status}
        </span>
      )}
      {ticket !== '' && (
        <span
          className={`ticket-office-slip${side < 0 ? ' ticket-office-left' : ''}`}
          style={{ translate: `${at.x + side * wide * reach.x}px ${at.y - wide * reach.y}px` }}
          aria-hidden="true"
        >
          <b>Seat {ticket}</b> <span>for {name}</span>
        </span>
      )}
    </>
  );
}

/** The theater. Fills its container. */
export function TicketOfficeView(props: NetworkProps): ReactElement {
  const { moment, facts, viewModel, playhead, selection, pickable } = props;
  const { world } = moment;
  const marks = useMarks();
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const playing = usePlaying(playhead);
  const { ids } = world.setup.cluster;
  const people = world.nodes.flatMap((node) => (isPerson(node, world, viewModel) ? [node.id] : [])).join(' ');
  const seats = seatsIn(world, viewModel).length;
  const layout = useMemo(() => {
    if (!size || size.width <= 0 || size.height <= 0) return undefined;
    const standing = people === '' ? [] : people.split(' ');
    return ticketOfficeLayout(
      size,
      ids.filter((id) => !standing.includes(id)),
      standing,
      seats,
    );
  }, [size, ids, people, seats]);
  const scene = useMemo(
    () => layout && ticketOfficeScene(moment, { facts, viewModel }, layout),
    [moment, facts, viewModel, layout],
  );
  const unused = unusedMachines(moment, facts, marks);
  const drawn = ids.filter((id) => !unused.includes(id));
  const { stop, press, walk, pressMessage, dropMessage } = useNetworkInput(root, drawn, props);
  const handlersOf = (id: NodeId | undefined): NodeHandlers => ({
    selected: selection?.kind === 'node' && selection.id === id,
    marked: id !== undefined && marks.nodes.has(id),
    // A remark about a violation takes the labels' room.
    label: id === undefined || scene?.remark ? undefined : nodeLabel(marks, moment.index, id),
    pickable: id !== undefined && (pickable?.nodes.includes(id) ?? false),
    tabStop: id === stop,
    press,
    walk,
  });
  const [left, right] = scene ? scene.machines.map(({ id }) => layout!.machines.get(id)!) : [];
  // The ≠ sign stands between the parts that differ.
  const differing = scene?.machines[0]?.rest === scene?.machines[1]?.rest ? left?.seatList : left;
  return (
    <div
      ref={root}
      role="group"
      aria-label={`A theater: ${drawn.join(', ')}; ${world.inFlight.length} messages in flight`}
      className={`ticket-office faces${layout && layout.person < SMALL ? ' ticket-office-small' : ''}`}
    >
      {scene && layout && (
        <>
          <span className="ticket-office-floor" style={{ height: layout.seat.height * 0.34 }} />
          {scene.machines
            .filter(({ id }) => !unused.includes(id))
            .map((machine) => (
              <Machine
                key={machine.id}
                machine={machine}
                place={layout.machines.get(machine.id)!}
                handlers={handlersOf(machine.id)}
              />
            ))}
          {scene.differ && differing && right && scene.machines.length === 2 && (
            <span
              className="ticket-office-pencil ticket-office-differ"
              style={{ translate: `${layout.width / 2}px ${differing.y + differing.height / 2}px` }}
            >
              ≠
            </span>
          )}
          {scene.seats.map((seat, i) => (
            <span
              key={seat}
              className="ticket-office-seat"
              style={boxStyle({
                x: layout.seats[i]!.x - layout.seat.width / 2,
                y: layout.seats[i]!.y - layout.seat.height,
                ...layout.seat,
              })}
            >
              <b>{seat}</b>
            </span>
          ))}
          {scene.people.map((person) => (
            <Guest key={person.name} person={person} layout={layout} handlers={handlersOf(person.id)} />
          ))}
          {scene.words.map((words) => (
            <SpeechBubble
              key={words.id}
              words={words}
              playhead={playhead}
              selected={selection?.kind === 'message' && selection.id === words.id}
              isTabStop={!playing}
              onPress={pressMessage}
              onDrop={dropMessage}
            />
          ))}
          {scene.remark !== '' && (
            <p
              className="ticket-office-pencil ticket-office-remark"
              style={{ top: layout.height - layout.seat.height * 1.52 }}
            >
              {scene.remark}
            </p>
          )}
          <Partition {...props} root={root} layout={scene} />
        </>
      )}
    </div>
  );
}
