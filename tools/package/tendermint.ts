/** Variants of a user's protocol, one height of Tendermint, for tests. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from '../../src/node/files/paths.ts';
import { bundleProtocol, evaluate } from '../../src/cli/project/bundle.ts';
import type { Protocol } from '../../src/engine/protocol.ts';

const plain = readFileSync('tools/package/fixtures/tendermint.ts.txt', 'utf8');

/** The source with the declarations that the API reference gives for it. */
export const declaredTendermint = plain.replace(
  '  rules: {',
  `${/### Declarations[^]*?```ts\n([^]*?)```/.exec(readFileSync('docs/reference/protocol-api.md', 'utf8'))![1]}  rules: {`,
);

export async function protocolIn(source: string): Promise<Protocol> {
  const folder = mkdtempSync(join(tmpdir(), 'parley-'));
  try {
    writeFileSync(join(folder, 'protocol.ts'), source);
    return evaluate(await bundleProtocol(join(folder, 'protocol.ts'))).default as Protocol;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
