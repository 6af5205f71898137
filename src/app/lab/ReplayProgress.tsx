/** Replays a long link incrementally, with a progress display and a stop button. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import type { Replay } from '../../simulator/drivers/replay.ts';
import { Button } from '../../views/ui/Button.tsx';

export interface ReplayProgressProps<T> {
  readonly begin: () => Replay<T>;
  /** Renders the result. */
  readonly children: (opened: T) => ReactElement;
}

/** A short replay finishes before the first render. */
export function ReplayProgress<T>({ begin, children }: ReplayProgressProps<T>): ReactElement {
  const [{ replay, step }, setState] = useState(() => {
    const begun = begin();
    return { replay: begun, step: begun.next() };
  });
  const isStopped = useRef(false);
  useEffect(() => {
    if (step.done) return;
    const timer = setTimeout(() => setState({ replay, step: replay.next(isStopped.current) }));
    return () => clearTimeout(timer);
  }, [replay, step]);
  if (step.done) return children(step.value);
  return (
    <main className="loading" id="main">
      <p role="status">Replaying a long run from this link…</p>
      <p>{step.value.toLocaleString('en')} events so far</p>
      <Button onClick={() => (isStopped.current = true)}>Stop here</Button>
    </main>
  );
}
