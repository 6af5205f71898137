/** A live region in which a screen reader speaks each line once, when it appears. */
import { type ReactElement, useEffect, useState } from 'react';

/** A screen reader ignores the text that a region has when it first notices the region. */
const NOTICED_MS = 300;

/** The author's text, alone or after words of the interface, which a screen reader speaks in its English voice. */
export type SpokenLine = string | { readonly english: string; readonly authored?: string };

function Line({ line }: { readonly line: SpokenLine }): ReactElement {
  if (typeof line === 'string') return <div>{`${line} `}</div>;
  return (
    <div>
      <span lang="en">{`${line.english} `}</span>
      {line.authored !== undefined && <span>{`${line.authored} `}</span>}
    </div>
  );
}

export interface LiveLinesProps {
  /** Spoken only when it changes. */
  readonly title: string;
  readonly lines: readonly SpokenLine[];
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
  const distinct = new Map(lines.map((line) => [JSON.stringify([scope, line]), line]));
  return (
    <div className="visually-hidden" aria-live="polite" lang={lang} data-testid="spoken">
      {isFilled && <div key={title}>{`${title} `}</div>}
      {isFilled && [...distinct].map(([key, line]) => <Line key={key} line={line} />)}
    </div>
  );
}
