/** Runs the `parley` command in the test's own process, on files that the test writes. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { onTestFinished, vi } from 'vitest';
import { dirname, join } from '../../src/node/files/paths.ts';
import { main } from '../../src/cli/main.ts';

export interface CommandOutput {
  readonly code: number;
  readonly out: string;
  readonly errors: string;
}

export async function parley(...args: readonly string[]): Promise<CommandOutput> {
  const spies = (['log', 'error'] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation(() => undefined),
  );
  try {
    const code = await main(args);
    const [out = '', errors = ''] = spies.map(({ mock }) => mock.calls.join('\n'));
    return { code, out, errors };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/** A folder with these files, which is removed when the test ends. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'parley-cli-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
