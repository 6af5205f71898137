/** What Parley states about itself: its licenses with those of its dependencies, and its accessibility. */
import type { ReactElement } from 'react';
import { accessibility, notices } from 'virtual:notices';
import { Header } from '../../app/shell/Header.tsx';
import { useTitle } from '../../app/workbench/hooks.ts';
import './statement.css';

export function NoticesPage(): ReactElement {
  const title = 'Licenses';
  useTitle(title);
  return (
    <>
      <Header crumbs={[title]} />
      <main className="notices" id="main">
        <h1>{title}</h1>
        <p>
          Parley is free software, built with free software. This page lists each component’s license and
          source.
        </p>
        <pre translate="no" lang="en">
          {notices}
        </pre>
      </main>
    </>
  );
}

export function AccessibilityPage(): ReactElement {
  const title = 'Accessibility';
  useTitle(title);
  return (
    <>
      <Header crumbs={[title]} />
      <main className="notices statement" id="main" dangerouslySetInnerHTML={{ __html: accessibility }} />
    </>
  );
}
