/** Suggests one experiment at a time. */
import { type ReactElement, useId, useState } from 'react';
import { Button } from '../../../views/ui/Button.tsx';

export function TryThis({ prompts }: { readonly prompts: readonly string[] }): ReactElement {
  const [shown, setShown] = useState(0);
  const heading = useId();
  return (
    <section className="try-this" aria-labelledby={heading}>
      <h2 id={heading} className="label">
        Try this
      </h2>
      <Button
        variant="quiet"
        size="small"
        aria-label="Another suggestion"
        onClick={() => setShown((shown + 1) % prompts.length)}
      >
        Another ›
      </Button>
      <p aria-live="polite">{prompts[shown]}</p>
    </section>
  );
}
