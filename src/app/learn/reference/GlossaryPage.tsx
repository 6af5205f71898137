/** The glossary in alphabetical order. */
import { type ReactElement, useState } from 'react';
import { glossary } from 'virtual:glossary';
import { plural } from '../../../engine/words.ts';
import { GlossaryEntries, GlossaryLead, initialsOf } from './GlossaryEntries.tsx';
import { jumpTo, ReferenceLayout } from './ReferenceLayout.tsx';
import { meaningsOf, namesOf } from '../../parts/glossary/glossary.ts';

const bare = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** `name` is the id or the term of the entry to show; empty for none. */
export function GlossaryPage({ name }: { readonly name: string }): ReactElement {
  const [filter, setFilter] = useState('');
  const target = glossary.find(({ id }) => id === name) ?? meaningsOf(glossary, name)[0];
  const shown = glossary.filter((entry) =>
    [...namesOf(entry), entry.scope, ...entry.in].some((text) => bare(text).includes(bare(filter))),
  );
  return (
    <ReferenceLayout title="Glossary" target={target && `entry-${target.id}`}>
      <GlossaryLead />
      {name !== '' && !target && <p role="alert">The glossary has no entry “{name.slice(0, 40)}”.</p>}
      <div className="reference-tools flow">
        <input
          type="search"
          aria-label="Filter by term or protocol"
          placeholder="Filter by term or protocol"
          maxLength={100}
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
        <span role="status" className="mute">
          {plural(shown.length, 'definition')}
        </span>
        {shown.length === 0 && (
          <a href={`#/search?${new URLSearchParams({ q: filter }).toString()}`}>Search the whole course</a>
        )}
      </div>
      <nav className="reference-tools glossary-initials flow" aria-label="Initial letters">
        {initialsOf(shown).map((initial) => (
          <button key={initial} type="button" onClick={() => jumpTo(`initial-${initial}`)}>
            {initial}
          </button>
        ))}
      </nav>
      <GlossaryEntries entries={shown} target={target} />
    </ReferenceLayout>
  );
}
