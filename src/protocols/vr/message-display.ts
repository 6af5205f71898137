/** How VR's messages are labeled, with the names and fields that the paper gives them. */
import type { MessageDisplay, Tone } from '../../engine/view-model.ts';
import type { Message } from '../../engine/world.ts';
import { clientMessageDisplay } from '../kit/client-view-model.ts';
import { messageDisplaysFrom } from '../kit/replica-view-model.ts';
import type { Entry, LogState, VrBody } from './state.ts';

/** A longer log is abbreviated to its last entries. */
const ENTRIES_SHOWN = 6;

const listOf = (entries: readonly Entry[]): string =>
  `[${entries.length > ENTRIES_SHOWN ? '…, ' : ''}${entries
    .slice(-ENTRIES_SHOWN)
    .map(({ command }) => command)
    .join(', ')}]`;

const logFields = ({ log, commit }: LogState): readonly string[] => [
  `log ${listOf(log.slice(Math.max(1, log.length - ENTRIES_SHOWN)))}`,
  `op-number ${log.length}`,
  `commit-number ${commit}`,
];

export function messageDisplay(message: Message<VrBody>): MessageDisplay {
  const { from, to, body } = message;
  const view = 'view' in body ? body.view : undefined;
  const made = (
    suffix: string | number,
    glyph: string,
    shape: MessageDisplay['shape'],
    tone: Tone,
    ...fields: readonly string[]
  ): MessageDisplay => {
    const contents = [...(view === undefined ? [] : [`view ${view}`]), ...fields].join(', ');
    return {
      contents,
      ...messageDisplaysFrom(message)(
        `${body.type} ${suffix}`.trim(),
        glyph,
        shape,
        tone,
        `${body.type}, ${contents}.`,
        view,
      ),
    };
  };
  switch (body.type) {
    case 'Prepare':
      return made(
        body.n,
        'P',
        'request',
        'epoch',
        `request ${body.entry.command}`,
        `op-number ${body.n}`,
        `commit-number ${body.commit}`,
      );
    case 'PrepareOK':
      return made(body.n, 'OK', 'success', 'ok', `op-number ${body.n}`);
    case 'Commit':
      return made(body.commit, 'C', 'heartbeat', 'epoch', `commit-number ${body.commit}`);
    case 'Lease':
      return made('', 'L', 'success', 'gold');
    case 'StartViewChange':
      return made('', 'VC', 'request', 'epoch');
    case 'DoViewChange':
      return made('', 'DV', 'request', 'epoch', `v′ = ${body.lastNormal}`, ...logFields(body));
    case 'StartView':
      return made('', 'SV', 'success', 'epoch', ...logFields(body));
    case 'GetState':
      return made('', 'GS', 'request', 'plain', `after op-number ${body.n}`);
    case 'NewState':
      return made(
        '',
        'NS',
        'success',
        'plain',
        `${listOf(body.entries)} after op-number ${body.after}`,
        `commit-number ${body.commit}`,
      );
    case 'Recovery':
      return made(body.nonce, `R${body.nonce}`, 'request', 'gold', `nonce ${body.nonce}`);
    case 'RecoveryResponse':
      return made(
        body.nonce,
        `RR${body.nonce}`,
        'success',
        body.standing ? 'ok' : 'plain',
        `nonce ${body.nonce}`,
        ...(body.standing ? logFields(body.standing) : ['no log']),
      );
    case 'StartEpoch':
      return made(
        '',
        'SE',
        'request',
        'gold',
        `epoch ${body.epoch}`,
        `configuration ${body.members.join(' ')}`,
        `log up to op-number ${body.log.length}`,
      );
    case 'EpochStarted':
      return made('', 'ES', 'success', 'gold', `epoch ${body.epoch}`);
    default:
      return clientMessageDisplay({ from, to, body });
  }
}
