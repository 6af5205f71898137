/** Turns whatever went wrong in the interpreter into a sentence that says what to do, and a line. */
import { ResultError, TAMPERED } from '../../../../api/handlers/read-result.ts';
import type { CodeMistake } from '../../../../api/handlers/types.ts';
import { GuestError } from './interpreter.ts';
import { LIMITS } from './limits.ts';

/** The student's file in stack traces. */
export const FILE = 'code.js';
const FRAME = /at (\S+) \(code\.js:(\d+)|at code\.js:(\d+)/g;

/** Of a longer chain of calls, the message names the innermost ones and the handler. */
const MOST_FRAMES = 5;

interface CallFrame {
  /** Absent for an anonymous function, and at the top of the file. */
  readonly name: string | undefined;
  readonly line: number | undefined;
}

const OUTSIDE_WORLD =
  /^'?(fetch|XMLHttpRequest|WebSocket|process|self|window|document|localStorage|postMessage)'? is not defined/;

const sentence = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`);

function says({ type, message }: GuestError, subject: string): string {
  if (message === 'interrupted')
    return `${subject} did not finish and was stopped. Look for a loop whose condition stays true.`;
  if (message === 'out of memory' || message === 'string too long')
    return `${subject} ran out of memory (${LIMITS.memory >> 20} MB). Look for an array or a string that keeps growing.`;
  if (message === 'stack overflow')
    return `${subject} nests too many calls. Look for a function that keeps calling itself.`;
  if (message === 'circular reference')
    return 'A state or a message contains itself, so it cannot be copied. Store an id instead of the object.';
  if (message === '')
    return `${subject} threw an exception without a message. Write throw new Error('the reason').`;
  const text = sentence(type === 'Error' ? message : `${type}: ${message}`);
  return OUTSIDE_WORLD.test(message)
    ? `${text} A handler reaches the outside only through its first parameter, node.`
    : text;
}

/** QuickJS does not say what was called, so this names the methods that the line calls. */
function notAFunction(line: string): string {
  const calls = [...line.slice(0, 300).matchAll(/[\w$.]+\.[\w$]+(?=\()/g)].map(([call]) => call);
  const subject =
    calls.length > 0 && calls.length <= 3 ? calls.join(' or ') : 'Something that this line calls';
  return `TypeError: ${subject} is not a function.`;
}

/** The calls within the student's file, innermost first. */
const framesOf = (trace: string, lines: number): readonly CallFrame[] =>
  [...trace.matchAll(FRAME)].map(([, name = '', inFunction, atTop]) => ({
    name: /^[\p{L}\p{N}_$]{1,60}$/u.test(name) ? name : undefined,
    line: Math.min(Number(inFunction ?? atTop), lines) || undefined,
  }));

/** A helper often throws because of what it was given, so the mistake is in a caller. */
function callersIn([inner, ...outer]: readonly CallFrame[]): string {
  // Recursion repeats its frames.
  const callers = [
    ...new Set(outer.flatMap(({ name, line }) => (name && line ? [`${name} (line ${line})`] : []))),
  ];
  if (callers.length === 0) return '';
  const shown =
    callers.length > MOST_FRAMES ? [...callers.slice(0, MOST_FRAMES - 2), '…', callers.at(-1)] : callers;
  return ` This happened in ${inner?.name ?? 'a function'}, called from ${shown.join(', from ')}.`;
}

export function explain(error: unknown, source: string): CodeMistake {
  if (error instanceof ResultError) return { says: error.message };
  // The interpreter's own recursion can exhaust the real stack before it reaches its limit.
  if (error instanceof RangeError || (error instanceof Error && error.name === 'InternalError'))
    return explain(new GuestError('InternalError', 'stack overflow', ''), source);
  if (!(error instanceof GuestError)) return { says: TAMPERED };
  const lines = source.split('\n');
  const frames = framesOf(error.trace, lines.length);
  const { name = 'The code', line } = frames[0] ?? {};
  const what =
    error.type === 'TypeError' && error.message === 'not a function'
      ? notAFunction(lines[(line ?? 0) - 1] ?? '')
      : says(error, name);
  return { says: what + callersIn(frames), line };
}
