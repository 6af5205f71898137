/** The list of protocol summaries, with each protocol's specialist lessons. */
import { Fragment, type ReactElement, type ReactNode } from 'react';
import { course } from 'virtual:course';
import { lessons } from 'virtual:lessons';
import { summaries } from 'virtual:summaries';
import { lessonsOf } from '../../../course/lesson/course/order.ts';
import { protocols } from '../../../protocols/index.ts';

function SpecialistLessons({ protocol }: { readonly protocol: string }): ReactNode {
  const cards = lessonsOf(course).filter(
    ({ id, isSpecialist }) => isSpecialist && lessons[id]?.protocol === protocol,
  );
  return (
    cards.length > 0 && (
      <p className="detail">
        For specialists:{' '}
        {cards.map(({ id, title }, i) => (
          <Fragment key={id}>
            {i > 0 && ' · '}
            <a href={`#/lesson/${id}`}>{title}</a>
          </Fragment>
        ))}
      </p>
    )
  );
}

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
          <dd>
            {summaries[key]?.notes?.purpose}
            <SpecialistLessons protocol={key} />
          </dd>
        </div>
      ))}
    </dl>
  </>
);
