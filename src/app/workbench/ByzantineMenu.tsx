/** Menus for Byzantine behavior: strategies, values per receiver, forging and tampering. */
import { type FormEvent, type ReactElement, useState } from 'react';
import type { Action } from '../../engine/action.ts';
import { type Adversary, MAX_FORGERY_LENGTH, type WorstCase } from '../../engine/adversary.ts';
import type { Message, Node, World } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Select } from '../../views/ui/Select.tsx';
import { hueOfTone, hueStyle } from '../../views/shared/drawing/epoch.ts';
import { certificatesDisplay } from '../../views/panels/certificates/display.ts';
import { rewritableMessages } from './byzantine-messages.ts';
import { MessageComposer } from './MessageComposer.tsx';
import { LieChoices } from './LieChoices.tsx';

interface ByzantineProps {
  readonly player: Player;
  readonly adversary: Adversary;
  readonly world: World;
  readonly act: (action: Action) => void;
}

/** Represents sending nothing. It is not a valid value. */
const NOTHING = '—';

/** Makes a node Byzantine and chooses what it sends. */
export function ByzantineMenu({
  player,
  adversary,
  world,
  node,
  act,
  isTask,
  mayForge,
}: ByzantineProps & {
  readonly node: Node;
  /** The search for the worst lies would solve a task, so it is not offered there. */
  readonly isTask: boolean;
  readonly mayForge: boolean;
}): ReactElement | null {
  const [plot, setPlot] = useState<WorstCase>();
  const way = world.byzantine[node.id];
  const ways = adversary.ways(node.id, world.setup);
  if (ways.length === 0) return null;
  const turn = (next: string): void => {
    player.act({ kind: 'turn', node: node.id, way: next });
  };
  const mustLie = isTask && way !== undefined && !player.accepts({ kind: 'turn', node: node.id, way: '' });
  const syntax = adversary.forgery?.[node.kind === 'client' ? 'clientSyntax' : 'syntax'];
  const says = ways.find(({ text }) => text === way)?.says;
  return (
    <section className="menu-lies" aria-label={`Behavior of ${node.id}`}>
      <label className="menu-strategy stack">
        {way === undefined
          ? `Make it ${player.protocol.viewModel.scenery === 'camp' ? 'a traitor' : 'Byzantine'}`
          : 'Strategy'}
        <Select
          isAction
          value={way ?? ''}
          choices={[
            ...(mustLie
              ? []
              : [
                  {
                    value: '',
                    label: way === undefined ? 'Choose a strategy' : 'none (follows the protocol)',
                  },
                ]),
            ...ways.map(({ text }) => text),
            ...(way === undefined || ways.some(({ text }) => text === way)
              ? []
              : [{ value: way, label: way.length > 40 ? `${way.slice(0, 39)}…` : way }]),
          ]}
          onChoose={turn}
        />
      </label>
      {says !== undefined && <p className="menu-strategy-says">{says}</p>}
      {way !== undefined && syntax && (
        <MessageComposer protocol={player.protocol} syntax={syntax} world={world} node={node} act={act} />
      )}
      <PendingMessages player={player} adversary={adversary} world={world} node={node} />
      <LieChoices player={player} world={world} node={node.id} />
      {way !== undefined && (
        <>
          {adversary.worst && !isTask && (
            <div className="menu-buttons stack">
              <Button onClick={() => setPlot(adversary.worst?.(world))}>Find the worst lies</Button>
            </div>
          )}
          {plot && (
            <div className="menu-plot stack" role="status">
              <p className="menu-strategy-says">{plot.says}</p>
              <Button
                onClick={() => {
                  player.act(
                    ...plot.ways.map((one): Action => ({ kind: 'turn', node: one.node, way: one.way })),
                  );
                  setPlot(undefined);
                }}
              >
                Apply this strategy
              </Button>
            </div>
          )}
          {adversary.forgery && !adversary.forgery.syntax && mayForge && (
            <ForgeForm example={adversary.forgery.example} node={node} world={world} act={act} />
          )}
        </>
      )}
    </section>
  );
}

/** Lets the user rewrite the node's messages in flight, and shows who could prove the equivocation. */
function PendingMessages({
  player,
  adversary,
  world,
  node: { id },
}: Omit<ByzantineProps, 'act'> & { readonly node: Node }): ReactElement | null {
  const { protocol } = player;
  const mails = rewritableMessages(id, world, protocol.viewModel, adversary);
  if (mails.length === 0) return null;
  const display = certificatesDisplay(protocol, world);
  const sentValues = display?.rows.find(({ node }) => node === id)?.sentValues;
  const write = (message: number, text: string): void => {
    player.act(text === NOTHING ? { kind: 'drop', message } : { kind: 'tamper', message, text });
  };
  return (
    <>
      {mails.map(({ phase, sequenceNumber, messages }) => (
        <fieldset key={messages[0]!.message} className="byzantine-messages">
          <legend>{`In flight: ${phase}${sequenceNumber === undefined ? '' : `, sequence number ${sequenceNumber}`}`}</legend>
          {messages.map(({ message, to, word, instead }) => (
            <label
              key={message}
              className="byzantine-message"
              style={hueStyle(sentValues?.find(({ text }) => text === word)?.hue ?? hueOfTone('plain'))}
            >
              <span>to {to}</span>
              <Select
                isAction
                value=""
                choices={[
                  { value: '', label: word },
                  ...instead.map(({ text, shown }) => ({ value: text, label: shown })),
                  { value: NOTHING, label: 'nothing' },
                ]}
                onChoose={(text) => write(message, text)}
              />
              <i aria-hidden="true">{id}</i>
            </label>
          ))}
        </fieldset>
      ))}
      {display?.isLie === true && <p className="menu-strategy-says byzantine-messages-lie">{display.says}</p>}
    </>
  );
}

/** A form for forging a message. */
function ForgeForm({
  example,
  node,
  world,
  act,
}: {
  readonly example: string;
  readonly node: Node;
  readonly world: World;
  readonly act: (action: Action) => void;
}): ReactElement {
  const others = world.setup.cluster.ids.filter((id) => id !== node.id);
  const sameKind = others.filter((id) => world.setup.cluster.byKind.get(node.kind)?.includes(id));
  const [to, setTo] = useState(sameKind.at(-1) ?? others.at(-1) ?? '');
  const [text, setText] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (text.trim() !== '') act({ kind: 'forge', node: node.id, to, text: text.trim() });
  };
  return (
    <form className="menu-command" onSubmit={submit}>
      <label>
        Forge a message
        <input
          value={text}
          maxLength={40}
          spellCheck={false}
          autoComplete="off"
          placeholder={example}
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <label>
        to
        <Select value={to} choices={others} onChoose={setTo} />
      </label>
      <Button type="submit" disabled={text.trim() === ''}>
        Send
      </Button>
    </form>
  );
}

/** Replaces the contents of a message in flight with what the user types. */
export function TamperForm({
  tampering,
  message,
  act,
}: Pick<ByzantineProps, 'act'> & {
  readonly tampering: NonNullable<Adversary['tampering']>;
  readonly message: Message;
}): ReactElement {
  const [text, setText] = useState('');
  const change = (to: string): void => act({ kind: 'tamper', message: message.id, text: to });
  return (
    <form
      className="menu-command"
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim() !== '') change(text.trim());
      }}
    >
      <label>
        {tampering.authenticated ? 'Another message' : 'Another value'}
        <input
          value={text}
          maxLength={tampering.authenticated ? MAX_FORGERY_LENGTH : 10}
          placeholder={tampering.authenticated && `${message.body.type} …`}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <Button type="submit" disabled={text.trim() === ''}>
        Change
      </Button>
    </form>
  );
}
