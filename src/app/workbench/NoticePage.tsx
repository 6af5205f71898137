/** A page that only says something, such as why the wanted one cannot be shown. */
import type { ReactElement, ReactNode } from 'react';
import { useTitle } from './hooks.ts';

interface NoticePageProps {
  /** Its heading, and the title of the tab. */
  readonly title: string;
  readonly children: ReactNode;
}

export function NoticePage({ title, children }: NoticePageProps): ReactElement {
  useTitle(title);
  return (
    <main className="error-page" id="main">
      <h1>{title}</h1>
      {children}
    </main>
  );
}
