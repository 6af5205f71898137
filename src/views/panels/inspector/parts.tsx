/** The lists of the inspector. */
import { type ReactElement, useState } from 'react';
import { hueStyle } from '../../shared/drawing/epoch.ts';
import type { FieldLine, Details, InspectorLine } from './display.ts';
import { parts } from './values.ts';

function Disk(): ReactElement {
  return (
    <svg className="disk-glyph" viewBox="0 0 14 14" width="13" height="13" aria-hidden="true">
      <ellipse cx="7" cy="3.4" rx="5" ry="2" />
      <path d="M2 3.4v7.2c0 1.1 2.2 2 5 2s5-.9 5-2V3.4M2 7c0 1.1 2.2 2 5 2s5-.9 5-2" />
    </svg>
  );
}

/** A value. Changed parts show both the old and the new text. */
function Value({ line }: { readonly line: InspectorLine }): ReactElement {
  return (
    <span translate="no" className="value">
      {parts(line.was, line.value).map(({ is, was }, i) => (
        <span key={i} className="value-part">
          {was === undefined ? (
            is
          ) : (
            <>
              <span className="visually-hidden">was </span>
              <del>{was}</del>
              <span aria-hidden="true"> → </span>
              <span className="visually-hidden">, is now </span>
              <ins>{is}</ins>
            </>
          )}
        </span>
      ))}
    </span>
  );
}

/** The characters of a name and a value that fit half a line. */
const HALF_LINE = 16;

function FieldRow({ field }: { readonly field: FieldLine }): ReactElement {
  const [open, setOpen] = useState(false);
  const isLong = open || field.name.length + field.value.length + (field.was?.length ?? 0) > HALF_LINE;
  return (
    <div className={`field${field.was === undefined ? '' : ' field-changed'}${isLong ? ' field-long' : ''}`}>
      <dt>
        <button
          translate="no"
          type="button"
          className="field-name"
          aria-expanded={open}
          title={field.says}
          onClick={() => {
            setOpen(!open);
          }}
        >
          {field.name}
        </button>
      </dt>
      <dd>
        <Value line={field} />
        {field.isUnsynced && (
          <span className="disk disk-unsynced" title="A crash sets it back">
            not on disk
          </span>
        )}
        {field.durable && !field.isUnsynced && (
          <span className="disk" title="Survives a crash">
            <Disk /> disk
          </span>
        )}
      </dd>
      {open && <dd className="field-says">{field.says}</dd>}
    </div>
  );
}

/** A node's fields, state machine and timers. */
export function NodeDetails({
  details,
}: {
  readonly details: Extract<Details, { kind: 'node' }>;
}): ReactElement {
  return (
    <>
      <header className="inspector-head hstack" style={hueStyle(details.hue)}>
        <span translate="no" className={details.up ? 'inspector-node' : 'inspector-node inspector-node-down'}>
          {details.id}
        </span>
        <span className="inspector-role">{details.about}</span>
      </header>
      <dl className="fields">
        {details.fields.map((field) => (
          <FieldRow key={field.name} field={field} />
        ))}
      </dl>
      {details.timers.length > 0 && (
        <>
          <h2 className="label inspector-subhead">{details.held ? 'Timers (paused)' : 'Timers'}</h2>
          <ul className="timers">
            {details.timers.map(({ name, remaining, left }) => (
              <li key={name}>
                <span className="timer-name">{name}</span>
                <span className="timer-bar" aria-hidden="true">
                  <span style={{ width: `${(left * 100).toFixed(1)}%` }} />
                </span>
                <span className="timer-left">{remaining} left</span>
              </li>
            ))}
          </ul>
        </>
      )}
      {details.machine.length > 0 && (
        <>
          <h2 className="label inspector-subhead">State machine</h2>
          <table className="machine">
            <tbody>
              {details.machine.map((line) => (
                <tr key={line.name}>
                  <th scope="row">{line.name}</th>
                  <td>
                    <Value line={line} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </>
      )}
    </>
  );
}

/** A message's description and fields. */
export function MessageDetails({
  details,
}: {
  readonly details: Extract<Details, { kind: 'message' }>;
}): ReactElement {
  return (
    <>
      <header className="inspector-head hstack" style={hueStyle(details.hue)}>
        <span className={`inspector-message inspector-${details.display.shape}`}>
          {details.display.label}
        </span>
        <span className="inspector-role">{details.type}</span>
      </header>
      <p className="inspector-says prose-text">{details.display.says}</p>
      <dl className="fields fields-plain">
        {details.facts.map(([name, value]) => (
          <div key={name} className="field">
            <dt translate="no">{name}</dt>
            <dd translate="no" className="value">
              {value}
            </dd>
          </div>
        ))}
      </dl>
      <h2 className="label inspector-subhead">Fields</h2>
      <dl className="fields fields-plain">
        {details.body.map(({ name, lines }) => (
          <div key={name} className="field">
            <dt>{name}</dt>
            <dd translate="no" className="value">
              {lines.map((line, i) => (
                <span key={i} className="value-line">
                  {line}
                </span>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
