/** The button that ends a partition, in any figure. */
import type { CSSProperties, ReactElement } from 'react';
import { useMarks } from '../subject/marks.ts';
import './partition.css';

interface Props {
  readonly text?: string;
  /** Its place, in a figure that arranges its parts. */
  readonly style?: CSSProperties | undefined;
  readonly isSmall?: boolean;
  readonly onHeal: () => void;
}

export function HealButton({ text = 'Heal', style, isSmall, onHeal }: Props): ReactElement {
  const isInvited = useMarks().invited?.heals === true;
  return (
    <button
      type="button"
      className={isSmall ? 'heal-button heal-button-small player-only' : 'heal-button'}
      style={style}
      data-invited={isInvited || undefined}
      onClick={onHeal}
    >
      {text}
    </button>
  );
}
