/** Lets the user construct any message that a Byzantine node could send: pick a suggestion, edit it, and choose its receivers. */
import { type FormEvent, type ReactElement, useId, useMemo, useState } from 'react';
import type { Action } from '../../engine/action.ts';
import { MAX_FORGERY_LENGTH } from '../../engine/adversary.ts';
import { forgeries } from '../../engine/enabled.ts';
import { perform } from '../../engine/perform.ts';
import { displayName } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Select } from '../../views/ui/Select.tsx';
import './message-composer.css';
import { ifPossible } from '../../engine/impossible.ts';

interface ComposerProps {
  readonly protocol: Protocol;
  /** How each type of message is written. */
  readonly syntax: Readonly<Record<string, string>>;
  readonly world: World;
  readonly node: Node;
  readonly act: (action: Action) => void;
}

export function MessageComposer({ protocol, syntax, world, node, act }: ComposerProps): ReactElement {
  const id = useId();
  const types = Object.keys(syntax);
  const others = world.nodes.filter((other) => other.id !== node.id);
  const suggested = useMemo(() => forgeries(protocol, world, node.id), [protocol, world, node.id]);
  const firstOf = (wanted: string): string =>
    suggested.find((one) => one.type === wanted)?.text ?? `${wanted} `;
  const [type, setType] = useState(types[0]!);
  const [text, setText] = useState(() => firstOf(type));
  const [receivers, setReceivers] = useState<readonly NodeId[]>(() =>
    others.filter(({ kind }) => kind !== 'client').map((peer) => peer.id),
  );
  const [error, setError] = useState('');
  const choices = [...new Set(suggested.filter((one) => one.type === type).map((one) => one.text))];

  const edit = (next: string): void => {
    const [first = ''] = next.split(' ', 1);
    if (types.includes(first)) setType(first);
    setText(next);
    setError('');
  };
  const choose = (next: string): void => {
    edit(next);
    const audience = suggested.filter((one) => one.text === next).flatMap(({ to }) => to);
    if (audience.length > 0 && receivers.some((to) => !audience.includes(to))) setReceivers(audience);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const written = text.trim().replaceAll(/\s+/g, ' ');
    const actions = receivers.map((to): Action => ({ kind: 'forge', node: node.id, to, text: written }));
    // A dry run, so that a refusal leaves the form open and sends nothing.
    if (!ifPossible(() => actions.map((action) => perform(protocol, world, action)), setError)) return;
    for (const action of actions) act(action);
  };

  return (
    <details className="composer">
      <summary>Construct a message</summary>
      <form onSubmit={submit}>
        <label>
          Type
          <Select
            value={type}
            choices={types.map((value) => ({ value, label: displayName(protocol.viewModel, value) }))}
            onChoose={(next) => choose(firstOf(next))}
          />
        </label>
        <label>
          Suggestions
          <Select
            value={choices.includes(text) ? text : ''}
            choices={[
              { value: '', label: 'Custom' },
              ...choices.map((value) => ({ value, label: value.slice(type.length + 1) })),
            ]}
            onChoose={(next) => choose(next || `${type} `)}
          />
        </label>
        <label>
          Message
          <textarea
            value={text}
            rows={3}
            maxLength={MAX_FORGERY_LENGTH}
            spellCheck={false}
            autoCapitalize="off"
            aria-invalid={error !== ''}
            aria-describedby={id}
            onChange={(event) => edit(event.target.value)}
          />
        </label>
        <p id={id} className="composer-syntax">
          {syntax[type]}
        </p>
        <fieldset>
          <legend>Receivers</legend>
          {others.map(({ id: to }) => (
            <label key={to}>
              <input
                type="checkbox"
                checked={receivers.includes(to)}
                onChange={({ target }) =>
                  setReceivers(target.checked ? [...receivers, to] : receivers.filter((one) => one !== to))
                }
              />
              {to}
            </label>
          ))}
        </fieldset>
        {error !== '' && <p role="alert">Not sent: {error}</p>}
        <Button type="submit" disabled={receivers.length === 0 || text.trim() === ''}>
          Send
        </Button>
      </form>
    </details>
  );
}
