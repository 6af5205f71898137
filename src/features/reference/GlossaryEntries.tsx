/** The text of the glossary. */
import type { ReactElement } from 'react';
import { entryHref, type GlossaryEntry } from '../../app/glossary/glossary.ts';
import type { Relative } from '../../app/glossary/relative.ts';

const initialOf = ({ term }: GlossaryEntry): string => (/^\d/.test(term) ? '0–9' : term[0]!.toUpperCase());

export const initialsOf = (entries: readonly GlossaryEntry[]): readonly string[] => [
  ...new Set(entries.map(initialOf)),
];

export const GlossaryLead = (): ReactElement => (
  <p className="reference-lead">
    Some words, such as <i>prepare</i>, <i>committed</i> and <i>view</i>, mean different things in different
    protocols. Each meaning has its own entry.
  </p>
);

interface GlossaryEntriesProps {
  readonly entries: readonly GlossaryEntry[];
  /** The entry to highlight. */
  readonly target?: GlossaryEntry | undefined;
}

export function GlossaryEntries({ entries, target }: GlossaryEntriesProps): ReactElement {
  return (
    <>
      {initialsOf(entries).map((initial) => (
        <section key={initial}>
          <h2 id={`initial-${initial}`} tabIndex={-1}>
            {initial}
          </h2>
          <dl className="reference-list">
            {entries
              .filter((entry) => initialOf(entry) === initial)
              .map((entry) => (
                <div
                  key={entry.id}
                  id={`entry-${entry.id}`}
                  tabIndex={-1}
                  aria-current={entry === target || undefined}
                >
                  <dt>
                    <a href={entryHref(entry)}>{entry.term}</a> <span className="detail">{entry.scope}</span>
                  </dt>
                  <dd>
                    {entry.means} {entry.also.length > 0 && <i>Also: {entry.also.join(', ')}.</i>}
                    <span className="detail">
                      Lesson: <a href={entry.lesson.href}>{entry.lesson.title}</a>
                    </span>
                  </dd>
                </div>
              ))}
          </dl>
        </section>
      ))}
    </>
  );
}

export const RELATIVES_HEADING = { id: 'related-protocols', title: 'Related protocols' } as const;

interface RelativeEntriesProps {
  readonly entries: readonly Relative[];
  /** The id of the entry to highlight. */
  readonly target?: string | undefined;
}

export function RelativeEntries({ entries, target }: RelativeEntriesProps): ReactElement {
  return (
    <section>
      <h2 id={RELATIVES_HEADING.id} tabIndex={-1}>
        {RELATIVES_HEADING.title}
      </h2>
      <p className="reference-lead">
        These protocols have no lesson of their own. Each is compared with its nearest relative in the course.
      </p>
      <dl className="reference-list">
        {entries.map((entry) => (
          <div
            key={entry.id}
            id={`entry-${entry.id}`}
            tabIndex={-1}
            aria-current={entry.id === target || undefined}
          >
            <dt>
              <a href={entryHref(entry)}>{entry.name}</a>{' '}
              <span className="detail">{entry.also.join(', ')}</span>
            </dt>
            <dd>
              {entry.says}
              <span className="detail">
                Nearest lesson: <a href={entry.lesson.href}>{entry.lesson.title}</a>
              </span>
              {entry.sources.map(({ citation, url }) => (
                <span key={citation} className="detail">
                  Source:{' '}
                  <a href={url} target="_blank" rel="noreferrer">
                    {citation}
                  </a>
                </span>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
