/** QuickJS compiled to JavaScript, for the page, whose content security policy forbids both `eval` and WebAssembly. */
import variant from '@jitl/quickjs-asmjs-mjs-release-sync';
import type { Engine } from './interpreter.ts';

function refuse(): never {
  throw new RangeError('The heap cannot grow.');
}

export const scriptEngine: Engine = {
  variant,
  // The engine assigns its own `grow` to this object.
  heap: (bytes) =>
    Object.defineProperty({ buffer: new ArrayBuffer(bytes) }, 'grow', {
      get: () => refuse,
      set() {},
    }) as WebAssembly.Memory,
};
