/** A live region in which a screen reader speaks each line once, when it appears. */
import { type ReactElement, useEffect, useState } from 'react';

/** A screen reader ignores the text that a region has when it first notices the region. */
const NOTICED_MS = 300;

export interface LiveLinesProps {
  /** Spoken only when it changes. */
  readonly title: string;
  readonly lines: readonly string[];
  /** When it changes, lines that stay the same are spoken again. */
  readonly scope?: string;
  readonly lang: string;
  /** Speaks only later changes, for a preview that is redrawn at every edit. */
  readonly startsSilent?: boolean | undefined;
}

export function LiveLines({
  title,
  lines,
  scope = '',
  lang,
  startsSilent = false,
}: LiveLinesProps): ReactElement {
  const [isFilled, setFilled] = useState(startsSilent);
  useEffect(() => {
    const timer = setTimeout(() => setFilled(true), NOTICED_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div className="visually-hidden" aria-live="polite" lang={lang} data-testid="spoken">
      {isFilled && <div key={title}>{`${title} `}</div>}
      {isFilled && [...new Set(lines)].map((line) => <div key={`${scope} ${line}`}>{`${line} `}</div>)}
    </div>
  );
}
