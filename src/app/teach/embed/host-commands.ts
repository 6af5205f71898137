/** Parses the untrusted commands of the embed API. */

/** The API version. It increases when an existing message changes meaning. */
export const VERSION = 1;

export type HostCommand =
  | { readonly type: 'next' | 'prev' | 'play' | 'pause' | 'getState' | 'focus' }
  /** To a step of a lesson by its id, or to a moment of a lab by its number. */
  | {
      readonly type: 'goto';
      readonly step: string | undefined;
      readonly beat: number;
      readonly at: number;
      readonly stop?: string;
    }
  | { readonly type: 'setState'; readonly state: unknown };

/** Chosen by the sender and echoed in the reply. */
export type MessageId = string | number | undefined;

/** An error code and a readable message. */
export interface HostCommandError {
  readonly code: 'version' | 'type' | 'step' | 'state';
  readonly message: string;
}

export type ParsedHostCommand =
  | { readonly is: 'order'; readonly id: MessageId; readonly order: HostCommand }
  | { readonly is: 'refused'; readonly id: MessageId; readonly refusal: HostCommandError };

const SIMPLE = ['next', 'prev', 'play', 'pause', 'getState', 'focus'] as const;

const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 1e6;

const readId = (id: unknown): MessageId =>
  (typeof id === 'string' && id.length <= 200) || (typeof id === 'number' && Number.isFinite(id))
    ? id
    : undefined;

/** Returns undefined for messages that are not addressed to Parley; they get no reply. */
export function readHostCommand(data: unknown): ParsedHostCommand | undefined {
  if (typeof data !== 'object' || data === null) return undefined;
  const { parley, type, id: given, ...rest } = data as Record<string, unknown>;
  if (typeof parley !== 'number' || typeof type !== 'string') return undefined;
  const id = readId(given);
  const refuse = (code: HostCommandError['code'], message: string): ParsedHostCommand => ({
    is: 'refused',
    id,
    refusal: { code, message },
  });
  if (parley !== VERSION)
    return refuse(
      'version',
      `This Parley supports version ${VERSION} of the embed API: write { parley: ${VERSION}, type: … }.`,
    );
  const simple = SIMPLE.find((known) => known === type);
  if (simple) return { is: 'order', id, order: { type: simple } };
  switch (type) {
    case 'goto': {
      const { step, beat = 0, at = 0, stop } = rest;
      if ((step !== undefined && typeof step !== 'string') || !isCount(beat) || !isCount(at))
        return refuse('step', 'Give either step (an id, optionally with beat) or at (an event number).');
      return { is: 'order', id, order: { type, step, beat, at, ...(typeof stop === 'string' && { stop }) } };
    }
    case 'setState':
      return { is: 'order', id, order: { type, state: rest.state } };
    default:
      return refuse(
        'type',
        `Unknown message type “${type.slice(0, 40)}”. Use one of: ${[...SIMPLE, 'goto', 'setState'].join(', ')}.`,
      );
  }
}
