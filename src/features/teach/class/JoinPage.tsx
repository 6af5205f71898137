/** `#/join`: asks for a room code, and connects to that room. */
import { type ReactElement, useEffect, useState } from 'react';
import * as v from 'valibot';
import { createStore, useStore } from 'zustand';
import { CODE_LENGTH, roomCode } from './logic/messages.ts';
import { joinRoom, type Phone, type PhoneStorage } from './logic/phone.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Loading } from '../../../views/ui/lazy.tsx';
import { classServer } from '../../../app/shell/class-server.ts';
import { Header } from '../../../app/shell/Header.tsx';
import { recall, remember } from '../../../app/shell/local-storage.ts';
import { isTable } from '../../../app/shell/stored-table.ts';
import { useTitle } from '../../../app/workbench/hooks.ts';
import { PhoneScreen } from './PhoneScreen.tsx';
import './phone.css';

const ROOMS_KEPT = 20;

const storageFor = (code: string): PhoneStorage => ({
  read: () => recall('phone', isTable)?.[code],
  write(saved) {
    const others = Object.entries(recall('phone', isTable) ?? {}).filter(([other]) => other !== code);
    remember('phone', Object.fromEntries([...others.slice(1 - ROOMS_KEPT), [code, saved]]));
  },
});

export function JoinPage({ path: [typed = ''] }: { readonly path: readonly string[] }): ReactElement {
  const code = typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s.-]/g, '')
    .slice(0, 20);
  useTitle(code ? `Room ${code}` : 'Join a class');
  return v.safeParse(roomCode, code).success ? (
    <Connection code={code} />
  ) : (
    <CodeForm
      code={code}
      error={
        code &&
        `A room code has ${CODE_LENGTH} letters, with no vowels or digits. Check the code on the projector.`
      }
    />
  );
}

function CodeForm({ code, error }: { readonly code: string; readonly error: string }): ReactElement {
  const [text, setText] = useState(code);
  return (
    <>
      <Header />
      <main className="phone" id="main">
        <form
          className="phone-text"
          onSubmit={(event) => {
            event.preventDefault();
            location.assign(`#/join/${encodeURIComponent(text)}`);
          }}
        >
          <h1>Join a class</h1>
          {error && (
            <p role="alert" className="phone-notice">
              {error}
            </p>
          )}
          <label className="phone-code">
            Room code
            <input
              value={text}
              required
              autoCapitalize="characters"
              autoComplete="off"
              spellCheck={false}
              onChange={(event) => setText(event.target.value)}
            />
          </label>
          <Button type="submit" variant="primary" size="large">
            Join
          </Button>
          <p>Votes are anonymous. You do not need a name or an account.</p>
        </form>
      </main>
    </>
  );
}

const connected = createStore<{ readonly phone?: Phone | undefined }>(() => ({}));

function Connection({ code }: { readonly code: string }): ReactElement {
  const { phone } = useStore(connected);
  useEffect(() => {
    const joined = joinRoom(classServer(), code, storageFor(code));
    connected.setState({ phone: joined });
    const listeners = new AbortController();
    for (const type of ['visibilitychange', 'online'])
      addEventListener(type, () => document.hidden || joined.reconnect(), { signal: listeners.signal });
    return () => {
      listeners.abort();
      joined.close();
      connected.setState({ phone: undefined });
    };
  }, [code]);
  return phone ? <Room phone={phone} code={code} /> : <Loading />;
}

function Room({ phone, code }: { readonly phone: Phone; readonly code: string }): ReactElement {
  const { error } = useStore(phone.store);
  return error === undefined ? (
    <PhoneScreen phone={phone} code={code} />
  ) : (
    <CodeForm code={code} error={error} />
  );
}
