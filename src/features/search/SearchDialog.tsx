/** Search on top of the current page, which keeps its state. */
import { type ReactElement, useEffect, useState } from 'react';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { SearchBox, searchHref } from './SearchBox.tsx';

export function SearchDialog({ onClose }: { readonly onClose: () => void }): ReactElement {
  const [query, setQuery] = useState('');
  useEffect(() => {
    addEventListener('hashchange', onClose);
    return () => removeEventListener('hashchange', onClose);
  }, [onClose]);
  return (
    <Dialog title="Search" onClose={onClose} wide>
      <div
        role="presentation"
        // Otherwise the first Esc would only clear the field.
        onKeyDown={({ key, nativeEvent }) => key === 'Escape' && !nativeEvent.isComposing && onClose()}
        // A link to the current address causes no navigation.
        onClick={({ target }) => (target as Element).closest('a')?.href === location.href && onClose()}
      >
        <SearchBox query={query} onQuery={setQuery} />
        {query !== '' && (
          <p className="search-page">
            <a href={searchHref(query)}>Open these results as a page</a>
          </p>
        )}
      </div>
    </Dialog>
  );
}
