/** The printable summary of one protocol. */
import { Fragment, type ReactElement, type ReactNode } from 'react';
import { course } from 'virtual:course';
import { lessons } from 'virtual:lessons';
import type { Protocol } from '../../../engine/protocol.ts';
import type { LessonCard } from '../../../course/lesson/course/catalog.ts';
import { lessonsOf } from '../../../course/lesson/course/order.ts';
import { protocols } from '../../../protocols/index.ts';
import { traceOf } from '../../../views/panels/pseudocode/trace.ts';
import { AlgorithmView } from '../../../views/panels/pseudocode/View.tsx';
import { stimulusInWords } from '../../../views/panels/rules/trigger-text.ts';
import { groupTitle, type ProtocolSummary, rulesOf } from './summary.ts';

interface SummaryViewProps {
  readonly protocol: Protocol;
  readonly summary: ProtocolSummary;
  /** The id of the rule or property to highlight. */
  readonly item?: string | undefined;
  /** Further buttons. */
  readonly children?: ReactNode;
}

interface Row {
  readonly id?: string;
  readonly name: ReactNode;
  readonly text: ReactNode;
  readonly note?: string;
}

function Rows({
  rows,
  item,
}: {
  readonly rows: readonly Row[];
  readonly item?: string | undefined;
}): ReactElement {
  return (
    <dl className="reference-list">
      {rows.map(({ id, name, text, note }, i) => (
        <div
          key={i}
          {...(id !== undefined && id === item && { id: 'wanted', tabIndex: -1, 'aria-current': true })}
        >
          <dt>{name}</dt>
          <dd>
            {text} {note && <span className="detail">{note}</span>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Section({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <section className="reference-dense">
      <h2>{title}</h2>
      {children}
    </section>
  );
}

export function SummaryView({
  protocol,
  summary: { state, messages, notes },
  item,
  children,
}: SummaryViewProps): ReactElement {
  const { id, cite, kinds, properties, unsafe = [] } = protocol;
  const model = {
    Source: cite,
    Nodes: Object.keys(kinds).join(', '),
    Faults: notes?.faults,
    Network: notes?.network,
    Liveness: notes?.liveness,
  };
  const order = Object.keys(notes?.messages ?? {});
  const taught = lessonsOf(course).filter((card) => lessons[card.id]?.protocol === id);
  return (
    <>
      {notes && <p className="reference-lead">{notes.purpose}</p>}
      <p className="mute">
        This page describes the protocol as Parley simulates it, including optional features. Details can
        differ from the source.
      </p>
      <p className="reference-tools flow">
        {children}
        <a className="button button-default button-medium" href={`#/lab/${id}/${protocols[id]!.scenario}`}>
          Open in the lab
        </a>
        <a className="button button-default button-medium" href="#/reference">
          All protocols
        </a>
      </p>
      <Section title="Model">
        <Rows rows={Object.entries(model).flatMap(([name, text]) => (text ? [{ name, text }] : []))} />
      </Section>
      {protocol.pseudocode && (
        <Section title="The algorithm, without extensions">
          <AlgorithmView procedures={traceOf(protocol, undefined, []).procedures} />
        </Section>
      )}
      <Section title="Guarantees">
        <Rows
          item={item}
          rows={Object.entries(properties).map(([key, property]) => ({
            id: key,
            name: property.name,
            text: (
              <>
                {unsafe.includes(key) && <b className="bad">Intended, but can be violated: </b>}
                {property.says}
              </>
            ),
            note: property.cite,
          }))}
        />
      </Section>
      <Section title="State">
        {state.map(([kind, fields]) =>
          [true, false].map((isDurable) => {
            const rows = fields
              .filter(({ durable }) => durable === isDurable)
              .map(({ name, says }) => ({ name: <code>{name}</code>, text: notes?.state?.[name] ?? says }));
            const heading = `${kind}: ${isDurable ? 'persistent' : 'volatile'}`;
            return (
              rows.length > 0 && (
                <Fragment key={heading}>
                  <h3 className="reference-group">{heading}</h3>
                  <Rows rows={rows} />
                </Fragment>
              )
            );
          }),
        )}
      </Section>
      <Section title="Messages">
        <Rows
          rows={[...messages]
            .sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
            .map(({ name, fields, rules }) => ({
              name,
              text: notes?.messages[name] ?? <code>{fields.join(', ')}</code>,
              note: rules.length > 0 ? `Triggers ${rules.join(', ')}` : '',
            }))}
        />
      </Section>
      <Section title="Rules">
        <p className="mute reference-group">
          Within a group, rules with the same trigger are listed in the order in which a node tries them.
        </p>
        <Rules protocol={protocol} item={item} />
      </Section>
      <LessonLinks title="Lessons" cards={taught.filter(({ isSpecialist }) => !isSpecialist)} />
      <LessonLinks title="Specialist lessons" cards={taught.filter(({ isSpecialist }) => isSpecialist)} />
    </>
  );
}

function LessonLinks({
  title,
  cards,
}: {
  readonly title: string;
  readonly cards: readonly LessonCard[];
}): ReactNode {
  return (
    cards.length > 0 && (
      <section className="reference-tools">
        <h2>{title}</h2>
        <ul className="points reference-lead">
          {cards.map((card) => (
            <li key={card.id}>
              <a href={`#/lesson/${card.id}`}>{card.title}</a>
            </li>
          ))}
        </ul>
      </section>
    )
  );
}

function Rules({ protocol, item }: Omit<SummaryViewProps, 'summary'>): ReactNode {
  const rules = rulesOf(protocol);
  const titles = new Set([
    ...Object.values(protocol.ruleGroups),
    ...rules.map(([id]) => groupTitle(protocol, id)),
  ]);
  return [...titles].map((title) => {
    const rows = rules
      .filter(([id]) => groupTitle(protocol, id) === title)
      .map(([id, { says, cite, stimulus }]) => ({
        id,
        name: <code>{id}</code>,
        text: says,
        note: [stimulus.on !== 'whenever' && `On ${stimulusInWords(stimulus, protocol.viewModel)}`, cite]
          .filter(Boolean)
          .join(' · '),
      }));
    return (
      rows.length > 0 && (
        <div key={title} className="reference-rules">
          <h3 className="reference-group">{title}</h3>
          <Rows rows={rows} item={item} />
        </div>
      )
    );
  });
}
