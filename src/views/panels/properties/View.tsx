/** Shows the status of a protocol's properties, with details on demand. */
import { type ReactElement, useCallback, useMemo, useRef, useState } from 'react';
import type { Protocol } from '../../../engine/protocol.ts';
import { Icon } from '../../ui/icons.tsx';
import { StatusBadge } from '../../ui/StatusBadge.tsx';
import { useMarks } from '../../shared/subject/marks.ts';
import {
  isNamedIn,
  propertyItemsOf,
  type StatusInput,
  visibleProperties,
  stateOf,
  verdict,
} from './display.ts';
import './view.css';
import { PropertiesPopover } from './PropertiesPopover.tsx';

export interface PropertyBadgesProps {
  readonly protocol: Protocol;
  /** The moment to evaluate. */
  readonly moment: StatusInput;
  /** The number of badges to show. */
  readonly compact: number;
}

/** A row of badges that opens the full list. */
export function PropertyBadges({ protocol, moment, compact }: PropertyBadgesProps): ReactElement | null {
  const items = useMemo(() => propertyItemsOf(protocol, moment), [protocol, moment]);
  const row = useRef<HTMLDivElement>(null);
  const [anchor, setAnchor] = useState<DOMRect>();
  const open = useCallback(() => {
    setAnchor(row.current?.getBoundingClientRect());
  }, []);
  const close = useCallback(() => {
    setAnchor(undefined);
  }, []);
  const { stepText, stopText, hidesOtherProperties } = useMarks();
  const bad = items.some((item) => item.broken);
  const relevant = hidesOtherProperties
    ? items.filter((item) => item.broken ?? isNamedIn(item, stepText))
    : items;
  if (hidesOtherProperties && relevant.length === 0) return null;
  return (
    <div ref={row} className="property-status" role="group" aria-label="Properties">
      {visibleProperties(relevant, compact, stepText, stopText).map((property) => (
        <StatusBadge key={property.id} state={stateOf(property)} why={property.open} onPress={open}>
          {property.name}
        </StatusBadge>
      ))}
      <button
        type="button"
        className={bad ? 'property-status-all bad' : 'property-status-all'}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        // Stop the outside-click handler, or this click would close and then reopen the list.
        onPointerDown={(event) => {
          event.stopPropagation();
        }}
        onClick={anchor ? close : open}
      >
        {/* A lesson has not introduced the others, so their number would mean nothing. */}
        {hidesOtherProperties && relevant.length < items.length ? 'All properties' : verdict(items)}
        <Icon name="chevron-down" size={12} />
      </button>
      {anchor && <PropertiesPopover items={items} anchor={anchor} onClose={close} />}
    </div>
  );
}
