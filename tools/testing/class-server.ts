/** Runs a class server in the test's own process. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { onTestFinished } from 'vitest';
import { join } from '../../src/node/files/paths.ts';
import { openMemoryStore } from '../../src/features/teach/class/node/memory-store.ts';
import { serveRooms, type SocketOptions } from '../../src/features/teach/class/node/sockets.ts';
import { listen } from '../../src/cli/site/server.ts';
import { CLASS_LIMITS } from '../../src/features/teach/class/logic/limits.ts';
import { TEST_SECRET } from './class-clients.ts';

/** Returns its address. It stops when the test ends. */
export async function startClassServer(options: Partial<SocketOptions> = {}): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'parley-class-'));
  const store = await openMemoryStore(join(folder, 'journal'), CLASS_LIMITS.records);
  const { server, port } = await listen(0, '127.0.0.1', (_, response) => response.end());
  const url = `http://127.0.0.1:${port}/`;
  const sockets = serveRooms(server, {
    store,
    limits: CLASS_LIMITS,
    url: () => url,
    secret: TEST_SECRET,
    ...options,
  });
  onTestFinished(async () => {
    await sockets.close();
    await store.close();
    rmSync(folder, { recursive: true, force: true });
  });
  return url;
}
