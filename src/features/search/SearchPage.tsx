/** Search as a page, whose address holds the query. */
import { type ReactElement, useEffect, useState } from 'react';
import { ReferenceLayout } from '../reference/ReferenceLayout.tsx';
import { keepAddress } from '../../app/shell/address.ts';
import { SearchBox, searchHref } from './SearchBox.tsx';

/** A query can itself contain a question mark, so everything after the first one counts. */
const queryInAddress = (): string => new URLSearchParams(location.hash.replace(/^[^?]*/, '')).get('q') ?? '';

export function SearchPage({ name }: { readonly name: string }): ReactElement {
  const [query, setQuery] = useState(() => queryInAddress() || name);
  useEffect(() => keepAddress(searchHref(query)), [query]);
  return (
    <ReferenceLayout title="Search">
      <SearchBox query={query} onQuery={setQuery} />
    </ReferenceLayout>
  );
}
