/** The menu of a message: deliver it, drop it, cut its link or, if its sender is a traitor, make it say something else. The rest is behind More. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import type { Action } from '../../engine/action.ts';
import { adversaryOf } from '../../engine/equivocation.ts';
import type { Message } from '../../engine/world.ts';
import type { LinkEnds } from '../../views/shared/input/selection.ts';
import { messageInWords } from '../../views/shared/labels/spoken.ts';
import { Button } from '../../views/ui/Button.tsx';
import { isFocusFree } from '../shell/focus.ts';
import { InvitedChoice } from './InvitedChoice.tsx';
import { cutsFor, type MessageScope, offersFor } from './message-offers.ts';
import { pressedMove } from './task-input.ts';
import { TamperForm } from './ByzantineMenu.tsx';

interface MessageMenuProps extends MessageScope {
  /** The messages that share the pressed token. Of several, the reader first chooses one. */
  readonly messages: readonly Message[];
  /** The links under the press, which need not be their own. */
  readonly covers: readonly LinkEnds[] | undefined;
  readonly act: (...actions: readonly Action[]) => void;
}

function OneMessage({
  message,
  showsMore,
  onMore,
  ...props
}: MessageMenuProps & {
  readonly message: Message;
  readonly showsMore: boolean;
  readonly onMore: () => void;
}): ReactElement {
  const { player, world, act } = props;
  const { main, more, isEditable } = offersFor(props, message);
  return (
    <>
      <p className="menu-says">{messageInWords(player.protocol.viewModel.messageDisplay(message, world))}</p>
      <InvitedChoice player={player} selection={{ kind: 'message', id: message.id }} act={act} />
      {[...main, ...cutsFor(props, [...(props.covers ?? []), message]), ...(showsMore ? more : [])].map(
        ({ label, actions }) => (
          <Button key={label} variant="quiet" onClick={() => act(...actions)}>
            {label}
          </Button>
        ),
      )}
      {showsMore
        ? isEditable && (
            <TamperForm tampering={adversaryOf(player.protocol).tampering!} message={message} act={act} />
          )
        : (more.length > 0 || isEditable) && (
            <Button variant="quiet" onClick={onMore}>
              More <span aria-hidden="true">›</span>
            </Button>
          )}
    </>
  );
}

function Crowd({
  onChoose,
  ...props
}: MessageMenuProps & { readonly onChoose: (id: number) => void }): ReactElement {
  const { player, world, messages, act } = props;
  return (
    <>
      <h2>{`${messages.length} messages`}</h2>
      {messages.map((message) => {
        const { id, from, to } = message;
        const { main, isEditable } = offersFor(props, message);
        // Where a task leaves one thing to do, or a press would deliver it, the button says so and does it.
        const isOnly = props.allows ? main.length === 1 && !isEditable : pressedMove(player, message);
        const only = isOnly ? main[0] : undefined;
        const name = `${player.protocol.viewModel.messageDisplay(message, world).label} from ${from} to ${to}`;
        return (
          <Button key={id} variant="quiet" onClick={() => (only ? act(...only.actions) : onChoose(id))}>
            {only ? `${only.label} ${name}` : name}
          </Button>
        );
      })}
      {cutsFor(props, [...(props.covers ?? []), ...messages]).map(({ label, actions }) => (
        <Button key={label} variant="quiet" onClick={() => act(...actions)}>
          {label}
        </Button>
      ))}
    </>
  );
}

export function MessageMenu(props: MessageMenuProps): ReactElement {
  const { messages } = props;
  const [chosen, setChosen] = useState<number>();
  const [showsMore, setShowsMore] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  // The button that changed the view is gone.
  useEffect(() => {
    if ((showsMore || chosen !== undefined) && isFocusFree()) root.current?.focus();
  }, [showsMore, chosen]);
  const message = messages.length === 1 ? messages[0] : messages.find(({ id }) => id === chosen);
  return (
    <div ref={root} tabIndex={-1} className="node-menu message-menu">
      {message ? (
        <OneMessage {...props} {...{ message, showsMore }} onMore={() => setShowsMore(true)} />
      ) : (
        <Crowd {...props} onChoose={setChosen} />
      )}
    </div>
  );
}
