/** A live region in which a screen reader speaks each line once, when it appears. */
import { type ReactElement, useEffect, useState } from 'react';

/** A screen reader ignores the text that a region has when it first notices the region. */
const NOTICED_MS = 300;

/** The author's text, alone or after words of the interface, which a screen reader speaks in its English voice. */
export type SpokenLine = string | { readonly english: string; readonly authored?: string };

function Line({ line }: { readonly line: SpokenLine }): ReactElement {
  if (typeof line === 'string') return <span>{`${line} `}</span>;
  return (
    <>
      <span lang="en">{`${line.english} `}</span>
      {line.authored !== undefined && <span>{`${line.authored} `}</span>}
    </>
  );
}

interface Said {
  /** The lines that have been spoken, and still apply. */
  readonly keys: readonly string[];
  /** The lines in the live region, grouped by when they appeared. */
  readonly batches: readonly (readonly string[])[];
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
  const distinct = new Map<string, SpokenLine>(
    isFilled ? [[title, title], ...lines.map((line) => [JSON.stringify([scope, line]), line] as const)] : [],
  );
  // Orca speaks elements that appear together in any order, so such lines share one. It repeats an element that changes,
  // so that leaves with the first of its lines.
  const [said, setSaid] = useState<Said>({ keys: [], batches: [] });
  const keys = [...distinct.keys()];
  const fresh = keys.filter((key) => !said.keys.includes(key));
  const batches = said.batches.filter((batch) => batch.every((key) => distinct.has(key)));
  if (fresh.length > 0 || keys.length < said.keys.length)
    setSaid({ keys, batches: fresh.length > 0 ? [...batches, fresh] : batches });
  return (
    <div className="visually-hidden" aria-live="polite" lang={lang} data-testid="spoken">
      {batches.map((batch) => (
        <div key={batch.join()}>
          {batch.map((key) => (
            <Line key={key} line={distinct.get(key)!} />
          ))}
        </div>
      ))}
    </div>
  );
}
