/** The node counts and the seed in the setup form. */
import type { ReactElement } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import { commonQuorum } from '../../engine/quorum.ts';
import type { World } from '../../engine/world.ts';
import { Select } from '../../views/ui/Select.tsx';
import { type DraftProps, seedProblem, sizeChoicesOf } from './draft.ts';
import { Field } from './Field.tsx';

function quorumInWords(protocol: Protocol, world: World): string | undefined {
  const need = commonQuorum(protocol, world);
  if (!need) return undefined;
  return need.says ?? `A quorum is ${need.needed} of ${need.voters.length}.`;
}

const headingFor = (kind: string): string =>
  `${kind.charAt(0).toUpperCase()}${kind.slice(1)}${/[sx]$/.test(kind) ? 'es' : 's'}`;

export function ClusterFields({
  lab: { protocol },
  draft,
  onChange,
  world,
}: DraftProps & { readonly world: World | undefined }): ReactElement {
  return (
    <fieldset>
      <legend>Cluster</legend>
      <div className="setup-row">
        {sizeChoicesOf(protocol, draft.nodes).map(([kind, counts]) => (
          <Field key={kind} label={headingFor(kind)}>
            {(attributes) => (
              <Select
                {...attributes}
                value={String(draft.nodes[kind] ?? 0)}
                choices={counts.map(String)}
                onChoose={(count) => onChange({ nodes: { ...draft.nodes, [kind]: Number(count) } })}
              />
            )}
          </Field>
        ))}
        <Field label="Seed" problem={seedProblem(draft.seed)}>
          {(attributes) => (
            <input
              {...attributes}
              inputMode="numeric"
              value={draft.seed}
              onChange={({ target }) => onChange({ seed: target.value })}
            />
          )}
        </Field>
      </div>
      <p className="setup-help">
        The same seed and the same actions always give the same run. {world && quorumInWords(protocol, world)}
      </p>
    </fieldset>
  );
}
