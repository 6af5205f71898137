/** The button that ends a partition, in any figure. */
import type { ReactElement } from 'react';
import { useMarks } from '../subject/marks.ts';
import './partition.css';

export function HealButton({ onHeal }: { readonly onHeal: () => void }): ReactElement {
  const isInvited = useMarks().invited?.heals === true;
  return (
    <button type="button" className="heal-button" data-invited={isInvited || undefined} onClick={onHeal}>
      Heal
    </button>
  );
}
