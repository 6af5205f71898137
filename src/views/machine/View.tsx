/** The state machines panel: each node's values and client sessions. */
import { type ReactElement, useMemo } from 'react';
import { NodeName, NodeTable, type PanelProps } from '../Panel.tsx';
import { type MachineRow, machineScene, type PlaceShape, sessionTitle } from './scene.ts';
import './view.css';

/** With more characters per row than this, a narrow panel omits the executed position. */
const ROOMY = 21;

export function MachineView(props: PanelProps): ReactElement {
  const { moment, event, viewModel } = props;
  const { world } = moment;
  const before = event?.before;
  const scene = useMemo(() => machineScene(world, before, viewModel), [world, before, viewModel]);
  const isEmpty = scene.names.length + scene.clients.length === 0;
  const columns = (
    <>
      <th scope="col">
        <span className="unseen">Node</span>
      </th>
      <th scope="col">executed</th>
      {scene.names.map((name) => (
        <th key={name} scope="col" className="machine-name">
          {name}
        </th>
      ))}
      {scene.clients.map((client, i) => (
        <th
          key={`of ${client}`}
          scope="col"
          className={i === 0 ? 'machine-client machine-first' : 'machine-client'}
        >
          {sessionTitle(client)}
        </th>
      ))}
    </>
  );
  return (
    <NodeTable
      {...props}
      kind={`machines${scene.characters > ROOMY ? ' machines-crowded' : ''}${scene.names.length > 2 ? ' machines-many' : ''}`}
      title="State machines"
      caption="Each state machine’s last executed position, values and client sessions"
      columns={columns}
      rows={scene.rows.map((row) => (
        <Row key={row.node} row={row} />
      ))}
      says={
        <p className={scene.apart.length > 0 ? 'kept-says aside bad' : 'kept-says aside'}>
          {scene.apart.length > 0
            ? `${scene.apart.join(', ')} have diverged: same log position, different states.`
            : isEmpty
              ? 'All state machines are empty.'
              : 'Replicas at the same log position have the same state.'}
        </p>
      }
    />
  );
}

function Row({ row }: { readonly row: MachineRow }): ReactElement {
  return (
    <tr className={row.up ? 'kept-row' : 'kept-row kept-row-down'}>
      <th scope="row">
        <NodeName id={row.node} />
        {!row.up && <span className="kept-down">down</span>}
      </th>
      <td className={row.appliedFresh ? 'machine-applied machine-fresh' : 'machine-applied'}>
        {row.applied ? `through ${row.applied}` : 'nothing'}
      </td>
      {row.values.map((place) => (
        <Place key={place.key} place={place} />
      ))}
      {row.sessions.map((place, i) => (
        <Place key={`of ${place.key}`} place={place} isFirst={i === 0} />
      ))}
    </tr>
  );
}

function Place({ place, isFirst }: { readonly place: PlaceShape; readonly isFirst?: boolean }): ReactElement {
  const names = ['machine-place', `machine-${place.likeness}`];
  if (place.fresh) names.push('machine-fresh');
  if (isFirst) names.push('machine-first');
  return (
    <td className={names.join(' ')}>
      <span aria-hidden="true">
        <span className="machine-text">{place.text === '' ? '–' : place.text}</span>
        {place.likeness === 'differs' && ' ≠'}
      </span>
      <span className="unseen">{place.says}</span>
    </td>
  );
}
