/** The labels and descriptions of PBFT's messages, under the names that the paper gives them. */
import type { MessageDisplay, Tone } from '../../engine/view-model.ts';
import type { Message } from '../../engine/world.ts';
import type { Task } from '../kit/machine.ts';
import { orderInWords } from './words.ts';
import type { Order, PbftBody, ViewChange } from './state.ts';

export const nameOf = ({ command, noop }: Task): string => (noop ? 'null' : command);

export const names: Readonly<Record<PbftBody['type'], string>> = {
  ClientRequest: 'REQUEST',
  Relay: 'RELAY',
  Read: 'READ-ONLY',
  PrePrepare: 'PRE-PREPARE',
  Prepare: 'PREPARE',
  Commit: 'COMMIT',
  ClientReply: 'REPLY',
  EarlyReply: 'TENTATIVE-REPLY',
  Checkpoint: 'CHECKPOINT',
  ViewChange: 'VIEW-CHANGE',
  NewView: 'NEW-VIEW',
  Status: 'STATUS',
};

const PHASES = { PrePrepare: ['PP', 'epoch'], Prepare: ['P', 'accent'], Commit: ['C', 'ok'] } as const;

const setOf = (items: readonly string[]): string => (items.length > 0 ? `{${items.join('; ')}}` : '∅');
const assignment = ({ n, request }: Order): string =>
  `${request.noop ? 'the null request' : request.command} at ${n}`;

function evidenceIn({ stable, prepared }: ViewChange): string {
  const certificates = prepared.map(
    ({ says, by }) => `${assignment(says)}, view ${says.view}, signed ${by.toSorted().join(' ')}`,
  );
  return `checkpoint ${stable?.says.n ?? 0}, P = ${setOf(certificates)}`;
}

export function messageDisplay({ from, to, body }: Message<PbftBody>): MessageDisplay {
  const name = names[body.type];
  const draw = (glyph: string, tone: Tone, subject: string | number, contents: string): MessageDisplay => ({
    label: `${name} ${subject}`,
    glyph,
    shape: 'request',
    tone,
    contents,
    says: `${from} to ${to}: ${name}, ${contents}.`,
    ...('view' in body && { epoch: body.view }),
  });
  switch (body.type) {
    case 'PrePrepare':
    case 'Prepare':
    case 'Commit': {
      const [glyph, tone] = PHASES[body.type];
      return draw(glyph, tone, nameOf(body.request), `view ${body.view}, ${orderInWords(body)}`);
    }
    case 'Checkpoint': {
      const state = Object.entries(body.state.machine).map((pair) => pair.join('='));
      return draw('CK', 'plain', body.n, `sequence number ${body.n}, state ${setOf(state)}`);
    }
    case 'ViewChange':
      return draw(
        'VC',
        'epoch',
        body.view,
        `view ${body.view}, ${body.reminder ? 'resent as a reminder' : evidenceIn(body)}`,
      );
    case 'NewView': {
      const senders = body.changes
        .map(({ by }) => by)
        .sort()
        .join(' ');
      const proof = senders ? `{VIEW-CHANGEs of ${senders}}` : '∅';
      return draw(
        'NV',
        'epoch',
        body.view,
        `view ${body.view}, V = ${proof}, O = ${setOf(body.orders.map(assignment))}`,
      );
    }
    case 'Status':
      return draw(
        'ST',
        'plain',
        body.executed,
        `${body.active ? 'in' : 'waiting for'} view ${body.view}, checkpoint ${body.stable}, executed through ${body.executed}`,
      );
    case 'Relay': {
      const { command, client, seq } = body.request;
      return draw('↪', 'gold', command, `${command} from ${client}, timestamp ${seq}`);
    }
    case 'ClientRequest':
    case 'Read':
      return draw(
        body.type === 'Read' ? '?' : '!',
        'gold',
        body.command,
        `${body.command}, timestamp ${body.seq}`,
      );
    case 'ClientReply':
      return draw('R', 'plain', body.response, `${body.response}, timestamp ${body.seq}`);
    case 'EarlyReply':
      return {
        ...draw('T', 'plain', body.response, `${body.response}, view ${body.view}, timestamp ${body.seq}`),
        label: `TENTATIVE ${body.response}`,
      };
  }
}
