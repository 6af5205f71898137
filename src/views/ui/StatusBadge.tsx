/** A property's status as a color, icon and label. */
import { memo, type ReactElement, type ReactNode } from 'react';
import { Icon } from './icons.tsx';

/** `open`: it can be called neither satisfied nor violated. */
export type BadgeState = 'holds' | 'broken' | 'open';

/** The glyph of each state. */
export const GLYPHS = { holds: 'check', broken: 'cross', open: 'open' } as const;

const CLASSES = {
  holds: 'status-badge status-badge-ok',
  broken: 'status-badge status-badge-bad',
  open: 'status-badge status-badge-open',
} as const;

/** A button if `onPress` is given. `why` briefly explains the open state. */
export const StatusBadge = memo(function StatusBadge({
  state,
  why,
  children,
  onPress,
}: {
  readonly state: BadgeState;
  readonly why?: string | undefined;
  readonly children: ReactNode;
  readonly onPress?: (() => void) | undefined;
}): ReactElement {
  const inside = (
    <>
      <span className="status-badge-glyph">
        <Icon name={GLYPHS[state]} size={12} />
      </span>
      <span>{children}</span>
      <span className="visually-hidden">
        {state === 'holds' ? 'holds' : state === 'broken' ? 'is violated' : (why ?? 'is pending')}
      </span>
    </>
  );
  return onPress ? (
    <button type="button" className={CLASSES[state]} onClick={onPress}>
      {inside}
    </button>
  ) : (
    <span className={CLASSES[state]}>{inside}</span>
  );
});
