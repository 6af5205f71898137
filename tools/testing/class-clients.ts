/** A lecturer and phones without a browser, built on the shipped client code. */
import { connect, request } from '../../src/features/teach/class/logic/connection.ts';
import {
  type ClassScreen,
  EMPTY_SCREEN,
  type Poll,
  type PollTally,
  type RequestOf,
  type SentAttack,
} from '../../src/features/teach/class/logic/messages.ts';
import { joinRoom, type Phone } from '../../src/features/teach/class/logic/phone.ts';
import { newSession } from '../../src/playback/player/channels.ts';

export const samplePoll: Poll = {
  id: 'q1',
  round: 0,
  many: false,
  question: [{ kind: 'text', text: 'Who wins?' }],
  options: ['S1', 'S2', 'S3'].map((text) => [{ kind: 'text', text }]),
};

/** The server reads neither a trace nor the moves. */
export const sampleChallenge = { id: 'c1', trace: '', isOpen: true };

export interface Lecturer {
  readonly socket: ReturnType<typeof connect>;
  readonly control: RequestOf<'status'>;
  readonly show: (screen: Partial<ClassScreen>) => Promise<void>;
  /** Undefined while the server is unavailable. */
  readonly tally: () => Promise<PollTally | undefined>;
  readonly attacks: (challenge?: string) => Promise<readonly SentAttack[] | undefined>;
}

/** The password of the servers that run in a test's own process. */
export const TEST_SECRET = 'correct horse battery';

export async function openTestRoom(url: string, secret = TEST_SECRET): Promise<Lecturer> {
  const socket = connect(url);
  const key = newSession();
  const created = await request(socket, 'create', { key, secret });
  if (!created.ok) throw new Error(created.message);
  const control = { code: created.code, key };
  return {
    socket,
    control,
    async show(screen) {
      const reply = await request(socket, 'publish', { ...control, screen: { ...EMPTY_SCREEN, ...screen } });
      if (!reply.ok) throw new Error(reply.message);
    },
    tally: () => request(socket, 'status', control).then((reply) => (reply.ok ? reply.tally : undefined)),
    attacks: (challenge = sampleChallenge.id) =>
      request(socket, 'attacks', { ...control, challenge }).then((reply) =>
        reply.ok ? reply.attacks : undefined,
      ),
  };
}

export function simulatedPhone(url: string, code: string): Phone {
  let saved: unknown;
  return joinRoom(url, code, { read: () => saved, write: (value) => void (saved = value) });
}
