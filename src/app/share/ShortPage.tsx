/** Redirects a short link to its target, or explains why it is invalid. */
import { type ReactElement, useEffect, useMemo } from 'react';
import { Button } from '../../views/ui/Button.tsx';
import { importSharedLesson } from '../own-lessons/own-lessons.ts';
import { unpack } from '../../playback/links/short-link.ts';
import { UpdateOffer } from '../shell/UpdateOffer.tsx';
import { NoticePage } from '../workbench/NoticePage.tsx';

/** `link` is the part after `#/s/`. */
export function ShortPage({ link }: { readonly link: string }): ReactElement | null {
  const found = useMemo(() => unpack(link), [link]);
  useEffect(() => {
    if (!found.ok) return;
    // Replace the history entry so that Back still works.
    const go = (hash: string): void => window.location.replace(hash);
    if ('hash' in found) go(found.hash);
    else void importSharedLesson(found.markdown).then((id) => go(`#/lesson/${id}/${found.place}`));
  }, [found]);
  if (found.ok) return null;
  return (
    <NoticePage title="This link cannot be read">
      <p role="alert">
        {found.why === 'newer'
          ? 'It was created by a newer version of Parley. Reload the page to update. If that does not help, ask the sender for the long link.'
          : 'Part of it is missing or was altered, perhaps by a line break. Copy the whole link again, or ask the sender for it.'}{' '}
        Your saved work is not affected.
      </p>
      {found.why === 'newer' && <UpdateOffer />}
      <p>
        {found.why === 'newer' && <Button onClick={() => window.location.reload()}>Reload</Button>}{' '}
        <a href="#/">Go to the home page</a>
      </p>
    </NoticePage>
  );
}
