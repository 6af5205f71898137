/** Parses the untrusted commands of the embed API. */
import * as v from 'valibot';
import { finite, readAs, short, upTo } from '../../../playback/player/validation.ts';

/** The API version. It increases when an existing message changes meaning. */
export const VERSION = 1;

const SIMPLE = ['next', 'prev', 'play', 'pause', 'getState', 'focus'] as const;

const commandSchema = v.variant('type', [
  v.object({ type: v.picklist(SIMPLE) }),
  /** To a step of a lesson by its id, or to a moment of a lab by its number. */
  v.object({
    type: v.literal('goto'),
    step: v.optional(v.string()),
    beat: v.optional(upTo(1e6), 0),
    at: v.optional(upTo(1e6), 0),
    stop: v.fallback(v.optional(v.string()), undefined),
  }),
  v.object({ type: v.literal('setState'), state: v.optional(v.unknown()) }),
]);
export type HostCommand = Readonly<v.InferOutput<typeof commandSchema>>;

const envelopeSchema = v.object({
  parley: v.union([v.number(), v.nan()]),
  type: v.string(),
  id: v.fallback(v.optional(v.union([short(200), finite])), undefined),
});

/** Chosen by the sender and echoed in the reply. */
export type MessageId = v.InferOutput<typeof envelopeSchema>['id'];

/** An error code and a readable message. */
export interface HostCommandError {
  readonly code: 'version' | 'type' | 'step' | 'state';
  readonly message: string;
}

export type ParsedHostCommand =
  | { readonly is: 'order'; readonly id: MessageId; readonly order: HostCommand }
  | { readonly is: 'refused'; readonly id: MessageId; readonly refusal: HostCommandError };

/** Returns undefined for messages that are not addressed to Parley; they get no reply. */
export function readHostCommand(data: unknown): ParsedHostCommand | undefined {
  const envelope = readAs(envelopeSchema, data);
  if (!envelope) return undefined;
  const { parley, type, id } = envelope;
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
  const order = readAs(commandSchema, data);
  if (order) return { is: 'order', id, order };
  return type === 'goto'
    ? refuse('step', 'Give either step (an id, optionally with beat) or at (an event number).')
    : refuse(
        'type',
        `Unknown message type “${type.slice(0, 40)}”. Use one of: ${[...SIMPLE, 'goto', 'setState'].join(', ')}.`,
      );
}
