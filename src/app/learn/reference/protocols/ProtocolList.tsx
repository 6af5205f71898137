/** The list of protocol summaries. */
import type { ReactElement, ReactNode } from 'react';
import { summaries } from 'virtual:summaries';
import { protocols } from '../../../../protocols/index.ts';

/** `children` stand above the list. */
export const ProtocolList = ({ children }: { readonly children?: ReactNode }): ReactElement => (
  <>
    <p className="reference-lead">
      Each summary gives a protocol’s model, guarantees, state, messages and rules, and can be printed. The{' '}
      <a href="#/glossary">glossary</a> defines the terms.
    </p>
    {children}
    <dl className="reference-list">
      {Object.entries(protocols).map(([key, { title }]) => (
        <div key={key}>
          <dt>
            <a href={`#/reference/${key}`}>{title}</a>
          </dt>
          <dd>{summaries[key]?.notes?.purpose}</dd>
        </div>
      ))}
    </dl>
  </>
);
