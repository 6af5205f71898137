/** A ticket machine, with its record of the seats. */
import type { ComponentProps, ReactElement } from 'react';
import { footprintStyle } from '../../shared/drawing/footprint-style.ts';
import type { MachinePlace } from './layout.ts';
import type { MachineShape } from './display.ts';

interface Props {
  readonly machine: MachineShape;
  readonly place: MachinePlace;
  readonly button: ComponentProps<'button'>;
  /** A note takes the place of the smoke. */
  readonly hasNote: boolean;
}

const FACES = {
  up: 'M-13 5Q0 17 13 5',
  paused: 'M-24-5h12M12-5h12M-6 10h12',
  down: 'M-24-12l12 12m0-12l-12 12M12-12l12 12m0-12l-12 12M-12 13l6-4 6 4 6-4 6 4M38-22l-5 9 8 5-4 9',
};

/** A cabinet lower than this, in px, has no slot for tickets. */
const SLOTTED = 100;

export function Machine({ machine, place, button, hasNote }: Props): ReactElement {
  const { id, up, isPaused, leads, lines, rest } = machine;
  const state = isPaused ? 'paused' : up ? 'up' : 'down';
  return (
    <>
      <button type="button" {...button} style={footprintStyle(place.cabinet)}>
        {!up && !hasNote && (
          <svg className="ticket-office-smoke" viewBox="0 0 60 30" aria-hidden="true">
            <circle cx="5" cy="27" r="3" />
            <circle cx="15" cy="21" r="5" />
            <path d="M31 20a6.5 6.5 0 1 1 1-13 9 9 0 0 1 17-1 7 7 0 1 1 2 14Z" />
          </svg>
        )}
        <svg className="ticket-office-face" viewBox="-50 -24 100 48" aria-hidden="true">
          <rect className="ticket-office-screen" x="-48" y="-22" width="96" height="44" rx="8" />
          <path className="ticket-office-line" d={FACES[state]} />
          {state === 'up' && <path className="ticket-office-eyes" d="M-18-5v.1M18-5v.1" />}
        </svg>
        <b translate="no">
          {id}
          {leads && <small> leader</small>}
        </b>
        {place.cabinet.height >= SLOTTED && <i className="ticket-office-slot" />}
        <span>{state === 'up' ? rest : state}</span>
      </button>
      <ul className="ticket-office-book" style={footprintStyle(place.seatList)} aria-hidden="true">
        {lines.map(({ seat, owner, isClientSeat }) => (
          <li
            key={seat}
            translate={owner ? 'no' : undefined}
            className={isClientSeat ? 'ticket-office-sold' : undefined}
          >
            <b>{seat}</b>
            {owner || <span>free</span>}
          </li>
        ))}
      </ul>
    </>
  );
}
