/** Draws the messages of a student's program, whose types and fields are the student's own. */
import { type Program, timeoutHandler } from '../../../api/handlers/program.ts';
import { glyphsOf } from '../../../api/message-styles.ts';
import type { ViewModel } from '../../../engine/view-model.ts';
import type { Body } from '../../../engine/world.ts';
import { abridged } from './format-value.ts';

/** The fields of a message: `term 2, success true`. */
export const contentsOf = ({ type: _, ...fields }: Body): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name} ${abridged(value)}`)
    .join(', ');

/** The answer of a reply that has exactly one boolean field. */
export function verdictOf({ type, ...fields }: Body): boolean | undefined {
  const [verdict, second] = Object.values<unknown>(fields).filter((value) => typeof value === 'boolean');
  return type.endsWith('Reply') && second === undefined ? verdict : undefined;
}

/** `epoch` names the field that colors a request. */
export function messageDisplay({ handlers, timers }: Program, epoch: string): ViewModel['messageDisplay'] {
  const others = ['onStart', 'onCommand', ...Object.keys(timers).map(timeoutHandler)];
  const requests = handlers
    .filter((name) => !others.includes(name) && !name.endsWith('Reply'))
    .map((name) => name.slice(2));
  const glyphs = glyphsOf(requests);
  return ({ from, to, body }) => {
    const { type, ...fields } = body as Body & Readonly<Record<string, unknown>>;
    const contents = contentsOf(body);
    const number = fields[epoch];
    const common = {
      contents,
      says: `${from} to ${to}: ${[type, contents].filter(Boolean).join(', ')}.`,
      ...(Number.isInteger(number) && { epoch: number as number }),
    };
    const verdict = verdictOf(body);
    if (verdict !== undefined)
      return verdict
        ? { ...common, label: '✓ yes', glyph: '✓', shape: 'success', tone: 'ok' }
        : { ...common, label: '✕ no', glyph: '✕', shape: 'refusal', tone: 'bad' };
    const tone = common.epoch === undefined ? 'accent' : 'epoch';
    if (Array.isArray(fields.entries) && fields.entries.length === 0)
      return { ...common, label: '♥', glyph: '♥', shape: 'heartbeat', tone };
    return {
      ...common,
      label: type,
      glyph: glyphs[requests.indexOf(type)] ?? type,
      shape: 'request',
      tone,
    };
  };
}
