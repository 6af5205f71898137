/** Draws a protocol's messages from a table with one row for each type. */
import { displayName, type MessageDisplay, type Tone, type ViewModel } from '../../engine/view-model.ts';
import type { Body, Message, World } from '../../engine/world.ts';

interface Row extends Partial<MessageDisplay> {
  readonly glyph: string;
  /** Follows the type's name in the default label. */
  readonly subject?: string | number;
  /** Default: `request`. Only the facts make a message a refusal. */
  readonly shape?: 'success' | 'heartbeat';
  /** The sentence after `S1 to S2:`. Default: the type's name and the contents. */
  readonly says?: string;
}

type RowOf<B extends Body> = Row | ((body: B, message: Message, world: World) => Row);

export type MessageTable<B extends Body> = { readonly [T in B['type']]: RowOf<B & { readonly type: T }> };

interface Conventions<B> extends Pick<ViewModel, 'names'> {
  readonly isRefusal?: (message: Message) => boolean;
  /** The epoch that colors a message, unless its row has a tone. */
  readonly epochOf?: (body: B, world: World) => number | undefined;
}

const TONES: Readonly<Record<string, Tone>> = { success: 'ok', refusal: 'bad' };

export const messageDisplayFrom =
  <B extends Body>(table: MessageTable<B>, conventions: Conventions<B> = {}): ViewModel['messageDisplay'] =>
  (message, world) => {
    const { from, to, body } = message as Message<B>;
    const entry = table[body.type as B['type']] as RowOf<B>;
    const { subject = '', ...row } = typeof entry === 'function' ? entry(body, message, world) : entry;
    const name = displayName(conventions, body.type);
    const epoch = row.epoch ?? conventions.epochOf?.(body, world);
    const shape = conventions.isRefusal?.(message) ? 'refusal' : (row.shape ?? 'request');
    const says = row.says ?? (row.contents ? `${name}, ${row.contents}.` : `${name}.`);
    return {
      label: `${name} ${subject}`.trim(),
      tone: TONES[shape] ?? (epoch === undefined ? 'plain' : 'epoch'),
      ...(epoch !== undefined && { epoch }),
      ...row,
      shape,
      says: `${from} to ${to}: ${says}`,
    };
  };
