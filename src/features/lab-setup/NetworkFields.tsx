/** Latency, loss and the matrix of one-way links in the setup form. */
import type { ReactElement } from 'react';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { World } from '../../engine/world.ts';
import { type DraftProps, type NetworkField, networkProblem } from './draft.ts';
import { Field } from './Field.tsx';
import { cutsOf, linkName } from '../../playback/lab/network-options.ts';

const FIELDS: readonly (readonly [NetworkField, string])[] = [
  ['latencyMin', 'Minimum latency (ms)'],
  ['latencyMax', 'Maximum latency (ms)'],
  ['loss', 'Loss (%)'],
  ['duplication', 'Duplication (%)'],
];

export function NetworkFields({
  lab,
  draft,
  onChange,
  world,
}: DraftProps & { readonly world: World | undefined }): ReactElement {
  const { network, nodes, cuts = world ? cutsOf(world) : [] } = draft;
  const ids =
    world?.setup.cluster.ids ??
    Object.entries(nodes).flatMap(
      ([kind, count]) => setupOf(lab.protocol, { nodes: { [kind]: count } }).cluster.ids,
    );
  const toggle = (link: string): void =>
    onChange({ cuts: cuts.includes(link) ? cuts.filter((other) => other !== link) : [...cuts, link] });
  return (
    <fieldset>
      <legend>Network</legend>
      <div className="setup-options">
        <div>
          {FIELDS.map(([field, label]) => (
            <Field key={field} label={label} problem={networkProblem(network, field)}>
              {(attributes) => (
                <input
                  {...attributes}
                  type="number"
                  value={network[field]}
                  onChange={({ target }) => onChange({ network: { ...network, [field]: target.value } })}
                />
              )}
            </Field>
          ))}
        </div>
        <div className="setup-links">
          <table>
            <caption className="setup-help">Clear a box to cut that link in one direction.</caption>
            <thead>
              <tr>
                <th scope="col">From \ to</th>
                {ids.map((to) => (
                  <th key={to} scope="col">
                    {to}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {ids.map((from) => (
                <tr key={from}>
                  <th scope="row">{from}</th>
                  {ids.map((to) => (
                    <td key={to}>
                      {from !== to && (
                        <input
                          type="checkbox"
                          aria-label={`Link from ${from} to ${to}`}
                          checked={!cuts.includes(linkName([from, to]))}
                          onChange={() => toggle(linkName([from, to]))}
                        />
                      )}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </div>
    </fieldset>
  );
}
