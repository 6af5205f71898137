/** The licenses of Parley and its bundled dependencies. */
import type { ReactElement } from 'react';
import { notices } from 'virtual:notices';
import { Header } from '../../shell/Header.tsx';
import { useTitle } from '../../parts/workbench/hooks.ts';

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
