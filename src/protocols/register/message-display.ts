/** How the messages of the two registers are labeled. */
import type { MessageDisplay } from '../../engine/view-model.ts';
import type { Message } from '../../engine/world.ts';
import type { RegisterBody } from './state.ts';
import type { Time, TwoPhaseBody } from './two-phase-state.ts';
import { toneOf } from '../kit/value-tone.ts';

/** The initial value has no writer. */
const timestampOf = ({ t, by }: Time): string => (by ? `(${t}, ${by})` : String(t));

export const registerNames = { Ask: 'Query', Told: 'Reply', Store: 'Update', Stored: 'Ack', again: 'retry' };
export const twoPhaseNames = { Done: 'Ack', Answer: 'Reply', patience: 'retry' };

/** The glyph of each response that carries no value. */
const RESPONSES: Readonly<Record<string, string>> = { OK: 'OK', Ack: '✓', Reply: '–', Advanced: 'Advanced' };

/** `clock` is the protocol's word for a timestamp. */
const displayWith =
  (names: Readonly<Record<string, string>>, clock: string) =>
  (message: Message): MessageDisplay => {
    const body = message.body as RegisterBody | TwoPhaseBody;
    const name = names[body.type] ?? body.type;
    const value = 'value' in body ? body.value : '';
    const time = 'by' in body ? timestampOf(body) : 't' in body ? String(body.t) : '';
    const contents = [value && `value ${value}`, time && `${clock} ${time}`].filter(Boolean).join(', ');
    const text = {
      label: `${name} ${value}`.trim(),
      ...(value && { face: name, cells: [{ text: value }] }),
      contents,
      says: `${message.from} to ${message.to}: ${name}${contents && `, ${contents}`}.`,
    };
    if (name === 'Abort') return { ...text, glyph: '✕', shape: 'refusal', tone: 'bad' };
    const response = RESPONSES[name];
    return response
      ? { ...text, glyph: value || response, shape: 'success', tone: value ? toneOf(value) : 'ok' }
      : { ...text, glyph: name, shape: 'request', tone: value ? toneOf(value) : 'plain' };
  };

export const registerMessageDisplay = displayWith(registerNames, 'timestamp');
export const twoPhaseMessageDisplay = displayWith(twoPhaseNames, 'time');
