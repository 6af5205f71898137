/** A customer with a ticket and a status, or a member of the audience. */
import type { ComponentProps, CSSProperties, ReactElement } from 'react';
import type { Footprint } from '../../shared/arrows/placement.ts';
import { Person, shirtOf } from './Person.tsx';
import type { PersonShape } from './display.ts';

interface Props {
  readonly person: PersonShape;
  /** Undefined for the audience. */
  readonly button: ComponentProps<'button'> | undefined;
}

/** A translation, so that the walk to a seat runs on the compositor. */
const walkingTo = ({ x, y, width, height }: Footprint): CSSProperties => ({
  translate: `${x - width / 2}px ${y - height / 2}px`,
  width,
  height,
});

export function Guest({ person, button }: Props): ReactElement {
  const { name, look, box, slip, mood, ticket, status, side, up } = person;
  const art = <Person look={look} mood={mood} up={up} side={slip ? side : 0} />;
  if (!button)
    return (
      <span className="ticket-office-person ticket-office-audience" style={walkingTo(box)}>
        {art}
      </span>
    );
  return (
    <>
      <button type="button" {...button} style={walkingTo(box)}>
        {art}
        <b translate="no" style={{ background: shirtOf(look) }}>
          {name}
        </b>
      </button>
      {status && (
        <span className="ticket-office-status" style={{ left: box.x }} aria-hidden="true">
          {status}
        </span>
      )}
      {slip && (
        <b
          className="ticket-office-slip"
          style={{ ...walkingTo(slip), rotate: `${5 * side}deg` }}
          aria-hidden="true"
        >
          Seat {ticket}
        </b>
      )}
    </>
  );
}
