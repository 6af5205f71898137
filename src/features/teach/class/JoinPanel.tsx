/** The QR code and the room code on the projector. */
import type { ReactElement, ReactNode } from 'react';
import { useStore } from 'zustand';
import { plural } from '../../../engine/words.ts';
import { QrCode } from '../../../app/share/QrCode.tsx';
import { whilePresenting } from '../../../app/shell/presenting.ts';
import { COUNT_HANDS, hostStore } from './host.ts';
import { JoinChecks } from './JoinChecks.tsx';
import { joinHelp } from './join-help.ts';
import { usePanelKeys } from '../../../app/presentation/panel-keys.ts';
import { updateRoom } from './room.ts';

const hide = (): void => updateRoom({ showsCode: false });

/** A long address wraps after a slash. */
const breakable = (address: string): ReactNode =>
  address.split(/(?<=\/)/).flatMap((part, i) => [part, <wbr key={i} />]);

/** A new tab leaves full screen, which must not end the presentation. */
const keepPresenting = (): void => whilePresenting(() => undefined);

const Continue = (): ReactElement => (
  <button type="button" className="presentation-action" onClick={hide}>
    Continue
  </button>
);

export function JoinPanel({ code }: { readonly code: string }): ReactElement {
  const { address, connected, locked, isUnjoined, outage } = useStore(hostStore);
  const help = address && joinHelp(address.link, isUnjoined);
  usePanelKeys(hide, hide);
  if (address && help?.isUnreachable)
    return (
      <section className="class-panel class-join" aria-label="How to join">
        <div className="class-unreachable" role="alert">
          <h1>{help.title}</h1>
          <JoinChecks help={help} />
          <p>
            To rehearse on this computer,{' '}
            <a href={address.link} target="_blank" rel="noreferrer" onClick={keepPresenting}>
              join room {code} in another tab
            </a>
            .
          </p>
          <Continue />
        </div>
      </section>
    );
  return (
    <section className="class-panel class-join" aria-label="How to join">
      {address && <QrCode text={address.link} name={`QR code for room ${code}`} />}
      <div>
        <h1>Join on your phone</h1>
        {address && (
          <p>
            Scan the QR code, or open <b translate="no">{breakable(address.typed)}</b> and enter
          </p>
        )}
        <p translate="no" className="class-code">
          {code}
        </p>
        {outage === undefined && !help && (
          <p>
            {plural(connected, 'phone')} connected{locked && '. The room is locked: press U to unlock it.'}
          </p>
        )}
        <div className="class-help" role="status">
          {outage !== undefined
            ? `${outage} ${COUNT_HANDS}`
            : help && (
                <>
                  <strong>{help.title}</strong>
                  <JoinChecks help={help} />
                </>
              )}
        </div>
        <Continue />
      </div>
    </section>
  );
}
