/** Says what two tabs changed at the same time, and where both versions are. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { Notice } from '../../../../views/ui/Notice.tsx';
import type { LectureDraft } from './draft.ts';

export function ConflictNotice({ draft: { store } }: { readonly draft: LectureDraft }): ReactElement | null {
  const { lecture, conflicts } = useStore(store);
  const messages = new Set(
    conflicts.flatMap((conflict) => {
      if (typeof conflict === 'string')
        return `Another tab also changed the lecture’s ${conflict}. It now contains both versions.`;
      const number = lecture.items.findIndex(({ id }) => id === conflict.copy) + 1;
      return number === 0
        ? []
        : `Another tab changed the same item. Both versions were kept, and the second is item ${number}. Delete the one that you do not need.`;
    }),
  );
  if (messages.size === 0) return null;
  return (
    <Notice tone="gold" onDismiss={() => store.setState({ conflicts: [] })}>
      {[...messages].map((message) => (
        <p key={message}>{message}</p>
      ))}
    </Notice>
  );
}
