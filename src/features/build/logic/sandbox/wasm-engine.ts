/** QuickJS in WebAssembly, for workers and for Node.js. It is about twice as fast as the other engine. */
import variant from '@jitl/quickjs-singlefile-browser-release-sync';
import type { Engine } from './interpreter.ts';

const PAGE = 1 << 16;

export const wasmEngine: Engine = {
  variant,
  heap: (bytes) => new WebAssembly.Memory({ initial: bytes / PAGE, maximum: bytes / PAGE }),
};
