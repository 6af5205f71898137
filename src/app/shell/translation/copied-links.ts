/** A translator copies a link when it separates the link's words, and React knows nothing of the copy. */
import { renderedParent } from './rendered-tree.ts';

/** Passes a plain click on a copy to the original, which has the handler. */
export function forwardClick(event: MouseEvent): void {
  if (event.ctrlKey || event.metaKey || event.shiftKey || !(event.target instanceof Element)) return;
  const copy = event.target.closest('a');
  if (!copy || renderedParent(copy)) return;
  let host = copy.parentElement;
  while (host && !renderedParent(host)) host = host.parentElement;
  const original = [...(host?.querySelectorAll('a') ?? [])].find(
    (link) => link.href === copy.href && renderedParent(link),
  );
  if (!original) return;
  event.preventDefault();
  event.stopPropagation();
  original.click();
}
