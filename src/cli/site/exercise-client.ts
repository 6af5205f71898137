/** Runs in the browser. A site gets it only if its project has an exercise's file, which then runs in the interpreter. */
import type { Protocol } from '../../engine/protocol.ts';
import { scriptEngine } from '../../features/build/logic/sandbox/script-engine.ts';
import { containedProtocol } from '../../features/build/node/contained-protocol.ts';

export const protocolOf = (exercise: string, source: string): Promise<Protocol> =>
  containedProtocol(exercise, source, scriptEngine);
