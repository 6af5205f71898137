/** The output and exit codes of the model checker's command line. */
import { spawnSync } from 'node:child_process';
import { afterEach, describe, expect, it, vi } from 'vitest';

interface Result {
  readonly status: number | null | undefined;
  readonly out: string;
  readonly error: string;
}

const { argv } = process;
let count = 0;

/** Runs the command in this process, because starting a new one takes longer than most of these searches. */
async function check(...words: readonly string[]): Promise<Result> {
  process.argv = ['node', 'tools/checker.ts', ...words];
  const [out, error] = (['log', 'error'] as const).map((method) => {
    const lines: string[] = [];
    vi.spyOn(console, method).mockImplementation((line: string) => void lines.push(line));
    return lines;
  });
  // A search then gets equally far on any machine.
  let ms = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (ms += 2));
  // A new query string makes the module run again.
  await import(/* @vite-ignore */ `./checker.ts?${++count}`);
  const status = process.exitCode as number | undefined;
  return { status, out: out!.join('\n'), error: error!.join('\n') };
}

afterEach(() => {
  vi.restoreAllMocks();
  process.argv = argv;
  process.exitCode = undefined;
});

describe('npm run checker', () => {
  it('exits with 3 and prints a transcript on a violation', () => {
    const words = 'paxos --off PSW-PHASE1 --search random --seconds 280'.split(' ');
    const command = ['--import', 'tsx', 'tools/checker.ts', ...words];
    const { status, stdout: out } = spawnSync(process.execPath, command, { encoding: 'utf8' });
    expect(status).toBe(3);
    expect(out).toMatch(/^Paxos without PSW-PHASE1$/m);
    expect(out).toMatch(/^(P2c|X1) is violated after \d+ steps: /m);
    expect(out).toMatch(/^t=\d+ ms {2}P\d: /m);
    expect(out).toMatch(/^to watch it: #\/lab\/paxos\//m);
  });

  it('exits with 0 without a violation, and prints only JSON with --json', async () => {
    const { status, out } = await check(
      'raft',
      '--search',
      'exhaustive',
      '--nodes',
      '2',
      '--depth',
      '4',
      '--json',
    );
    expect(status).toBe(0);
    const { found, ending, progress, settings } = JSON.parse(out) as Record<string, Record<string, unknown>>;
    expect([found, ending]).toEqual([undefined, 'exhausted']);
    expect(progress).toMatchObject({ depth: 4 });
    expect(settings?.start).toMatchObject({ options: 'server:2' });
  });

  it('states the cluster, bounds, faults and warnings, in text and in JSON', async () => {
    const words = 'pbft --search exhaustive --clients 1 --depth 2 --lies 0'.split(' ');
    const { out } = await check(...words);
    expect(out).toMatch(/Cluster +4 servers and 1 client$/m);
    expect(out).toMatch(/Bounds +steps ≤ 2, view ≤ 3/);
    expect(out).toMatch(/Not explored +Byzantine behavior$/m);
    expect(out).toMatch(/^warning: No request completed/m);
    expect(JSON.parse((await check(...words, '--json')).out)).toMatchObject({
      progress: {
        unexercised: { switches: [], properties: ['READ'] },
        explored: {
          exhaustive: {
            clusters: ['4 servers and 1 client'],
            bounds: { depth: 2, flights: null },
            completed: false,
          },
        },
      },
      warnings: { length: 3 },
    });
  });

  it('uses a guide that fits --nodes, and names one that does not', { tags: 'slow' }, async () => {
    const without = (nodes: string) =>
      check('raft', '--off', 'SW-COMMIT-TERM', '--nodes', nodes, '--search', 'random', '--seconds', '0.1');
    const left = /^skipped a guide .* \(server: 3\): S1 and S2 take turns/m;
    expect((await without('5')).out).toMatch(left);
    expect((await without('3')).out).not.toMatch(left);
  });

  it.each([
    [[], 'which protocol?'],
    [['rafd'], 'there is no protocol "rafd" (did you mean "raft"?)'],
    [['raft', '--off', 'SW-NOTHING'], 'Raft has no switch "SW-NOTHING"'],
    [['raft', '--seconds', 'soon'], '--seconds must be a number, not "soon"'],
    [['raft', '--options', 'repair:magic'], 'Log repair must be decrement or'],
  ] as const)('exits with 2 and explains the mistake: %j', async (words, why) => {
    const { status, error } = await check(...words);
    expect(status).toBe(2);
    expect(error).toContain(why);
    expect(error).toContain('npm run checker -- PROTOCOL');
  });
});
