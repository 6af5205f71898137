/** The script that prepares an interpreter for a student's file. */
import { createCodec } from '../../../../api/handlers/codec.ts';
import { createRunner } from '../../../../api/handlers/runner.ts';
import { isTimerLength } from '../../../../api/handlers/timer-length.ts';
import { LIMITS } from './limits.ts';

/**
 * The file later calls `$open` with its exports, and with a function for each word that may be a variable. `$call`
 * returns the runner's result, after a `!` if something was logged. `$quickCall` does so without checking the values.
 * `$output` returns what was logged, and `$changed` the name of a top-level variable that is no longer what it was.
 */
export const GUEST = `(() => {
  // Bundlers that keep the names of functions insert calls to this.
  const __name = (value) => value;
  const codec = (${createCodec.toString()})();
  const isTimerLength = ${isTimerLength.toString()};
  const createRunner = ${createRunner.toString()};
  Object.defineProperty(Set.prototype, 'toJSON', { value() { return { $set: [...this] }; } });
  Object.defineProperty(Map.prototype, 'toJSON', { value() { return { $map: [...this] }; } });
  const forbid = (says) => function () { throw new Error(says); };
  const timers = 'Add a timer to "timers", and start it with node.setTimer(name).';
  Math.random = forbid('Math.random() would make a failing run impossible to repeat. For a random timeout, give the timer a range: { min: 150, max: 300 }.');
  globalThis.Date = Object.assign(forbid('Handlers cannot read the time. ' + timers), { now: forbid('Handlers cannot read the time. ' + timers) });
  globalThis.performance = { now: Date.now };
  globalThis.setTimeout = globalThis.setInterval = forbid('Time is simulated here. ' + timers);
  globalThis.clearTimeout = globalThis.clearInterval = forbid('Time is simulated here. Stop a timer with node.clearTimer(name).');
  const promises = forbid('Handlers cannot use promises or import(). To do something later, set a timer or wait for a message.');
  globalThis.Promise = Object.assign(promises, { resolve: promises, reject: promises, all: promises, race: promises });
  globalThis.require = (name) => { throw new Error('This file cannot import "' + name + '". Only "import type" is possible.'); };
  globalThis.structuredClone = (value) => codec.read(codec.write(value, 'the value'));

  const show = (value) => {
    if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
    try {
      return JSON.stringify(value, (_, part) => part?.$set ?? (part?.$map ? Object.fromEntries(part.$map) : part));
    } catch {
      return String(value);
    }
  };
  let output = [];
  const log = (...values) => {
    if (output.length < ${LIMITS.outputLines}) output.push(values.map(show).join(' ').slice(0, ${LIMITS.outputWidth}));
    else output[${LIMITS.outputLines}] = '…';
  };
  globalThis.console = { log, info: log, debug: log, warn: log, error: log, table: log, dir: log, trace: log, assert: (holds, ...values) => holds || log('Assertion failed:', ...values) };
  globalThis.$output = () => JSON.stringify(output.splice(0));

  globalThis.$open = (file, words) => {
    const runner = createRunner(file, codec, isTimerLength);
    const quick = createRunner(file, { read: codec.read, write: (value) => JSON.stringify(value) }, isTimerLength);
    // A function counts for its properties, and so does a class.
    const textOf = (value) => show(typeof value === 'function' ? { ...value } : value);
    const variables = [...Object.keys(file).map((name) => [name, () => file[name]]), ...words].flatMap(([name, read]) => {
      try {
        return [[name, read, textOf(read())]];
      } catch {
        return [];
      }
    });
    globalThis.$changed = () => variables.find(([, read, first]) => textOf(read()) !== first)?.[0] ?? '';
    globalThis.$describe = runner.describe;
    globalThis.$initial = runner.initial;
    const logging = ({ call }) => (request) => {
      if (output.length > 0) output = [];
      const result = call(request);
      return output.length > 0 ? '!' + result : result;
    };
    globalThis.$call = logging(runner);
    globalThis.$quickCall = logging(quick);
  };
})()`;
