/** Lists the messages in flight with their contents. */
import { Fragment, type ReactElement } from 'react';
import { Panel, type PanelProps, Scrolling } from '../Panel.tsx';
import { fieldsOf, mergeSenders, messageRows } from './rows.ts';
import './view.css';

const TITLE = 'Messages in flight';

export function MessagesView(props: PanelProps): ReactElement {
  const { world } = props.moment;
  const rows = mergeSenders(messageRows(props.viewModel, world), world);
  return (
    <Panel {...props} kind="message-list" title={TITLE}>
      <Scrolling label={TITLE}>
        <ul>
          {rows.map(({ id, from, to, type, contents }) => (
            <li key={id}>
              <b>
                {from} → {to.join(' ')}
              </b>{' '}
              <span>
                <b>{type}</b>
                {fieldsOf(contents).map((field, i) => (
                  <Fragment key={i}>
                    {' '}
                    <span>{field}</span>
                  </Fragment>
                ))}
              </span>
            </li>
          ))}
          {rows.length === 0 && (
            <li>
              {world.inFlight.some(({ endsAt }) => endsAt > world.now)
                ? 'Every message in flight will be lost.'
                : 'No messages are in flight.'}
            </li>
          )}
        </ul>
      </Scrolling>
    </Panel>
  );
}
