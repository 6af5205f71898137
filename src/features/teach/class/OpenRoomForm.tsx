/** The button that opens a room, with a password field if the server asks for one. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../views/ui/Button.tsx';
import { MAX_SECRET_LENGTH } from '../../../playback/links/class-addresses.ts';
import { hostStore, openRoom } from './host.ts';

export function OpenRoomForm({ onOpen }: { readonly onOpen: () => void }): ReactElement {
  const { needsSecret } = useStore(hostStore);
  const [secret, setSecret] = useState('');
  const [isOpening, setOpening] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), [needsSecret]);
  return (
    <form
      className="class-open flow"
      onSubmit={(event) => {
        event.preventDefault();
        if (isOpening) return;
        setOpening(true);
        void openRoom(needsSecret ? secret.trim() : undefined).then((isOpen) => {
          setOpening(false);
          if (isOpen) onOpen();
        });
      }}
    >
      {needsSecret && (
        <label>
          Server password
          <input
            ref={field}
            type="password"
            autoComplete="current-password"
            required
            maxLength={MAX_SECRET_LENGTH}
            value={secret}
            onChange={({ target }) => setSecret(target.value)}
          />
        </label>
      )}
      <Button type="submit" variant="primary">
        {isOpening ? 'Connecting…' : 'Open a room'}
      </Button>
    </form>
  );
}
