/** Protocols written for earlier releases still type-check and run. The broadcast is the template of 11bb933, unchanged. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { join, resolve } from '../../src/node/files/paths.ts';
import { act, latest } from '../../src/simulator/drivers/run.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import { checkLesson } from '../../src/course/lesson/read.ts';
import { openScenario } from '../../src/playback/player/scenario.ts';
import { readProtocols } from '../../src/node/cli/project/load-protocols.ts';
import { program } from '../programs.mjs';
import { playScene, readScene } from '../testing/scenes.ts';
import { writeDeclarations } from './declarations.ts';

const FIXTURES = 'tools/package/fixtures';
const root = mkdtempSync(join(tmpdir(), 'parley-'));
const broadcastIn = (folder: string) => join(root, folder, 'protocols/broadcast/broadcast.ts');
const undeclared = (...keys: readonly string[]): readonly unknown[] =>
  keys.map((key): unknown => expect.stringContaining(`no ${key} is declared`));
const users = ['tendermint.ts', 'old-names.ts', 'old-view-model.ts'];

beforeAll(() => {
  // The template imports the engine by relative paths: it runs beside the sources, and is checked beside their declarations.
  writeDeclarations(join(root, 'types'));
  for (const folder of ['src', 'types'])
    cpSync(`${FIXTURES}/broadcast/broadcast.ts.txt`, broadcastIn(folder));
  for (const folder of ['src/engine', 'src/protocols/kit'])
    symlinkSync(resolve(folder), join(root, folder), 'junction');
  for (const name of users) cpSync(`${FIXTURES}/${name}.txt`, join(root, name));
});
afterAll(() => rmSync(root, { recursive: true }));

it('type-checks them against the declarations of the package', () => {
  const compilerOptions = {
    types: [],
    paths: { parley: ['./types/api/index.d.ts'] },
    skipLibCheck: false,
    noUncheckedIndexedAccess: false,
  };
  const config = {
    extends: resolve('tsconfig.json'),
    compilerOptions,
    include: [broadcastIn('types'), ...users],
    exclude: [],
  };
  writeFileSync(join(root, 'tsconfig.json'), JSON.stringify(config));
  expect(spawnSync(...program('tsc', '-p', root), { encoding: 'utf8' })).toMatchObject({
    stdout: '',
    status: 0,
  });
});

it('the broadcast passes random runs, and fires the same rules at the same times in its scenes', async () => {
  const [loaded] = await readProtocols(broadcastIn('src'));
  expect(loaded).toMatchObject({ warnings: undeclared('role', 'epoch', 'decision or log'), violations: [] });
  const firings = (transcript: string) => transcript.match(/^t=.*\[B\.\d\]$/gm)!;
  for (const name of readdirSync(`${FIXTURES}/broadcast/scenes`)) {
    const path = `${FIXTURES}/broadcast/scenes/${name}`;
    const text = readFileSync(path, 'utf8');
    expect(firings(playScene(readScene(path, text, { broadcast: loaded!.protocol })))).toEqual([
      ...firings(text),
    ]);
  }
});

it.each([
  ['tendermint.ts', undeclared('role', 'epoch', 'decision or log')],
  ['old-names.ts', undeclared('epoch', 'decision or log')],
])('%s passes random runs, and is told what it could declare', async (name, warnings) => {
  expect(await readProtocols(join(root, name))).toMatchObject([{ warnings, violations: [] }]);
});

it('honors every old name in a definition, and supplies it to callbacks', async () => {
  const { protocol } = (await readProtocols(join(root, 'old-names.ts')))[0]!;
  const { run } = openScenario(protocol, protocol.scenarios[0]!);
  act(run, { kind: 'command', node: 'N1', command: 'greet' });
  act(run, { kind: 'turn', node: 'N3', way: 'stays silent' });
  const { world, history } = latest(run);
  const { viewModel, searchClusters, kinds } = protocol;
  expect({
    history,
    searchClusters,
    tolerates: protocol.tolerates!(world.setup),
    symmetric: protocol.symmetric!(world.setup),
    roles: world.nodes.map((node) => viewModel.nodeDisplay(node, world).role),
    label: viewModel.messageDisplay(world.inFlight[0]!, world).label,
    narration: kinds.node!.rules['H.1']!.narrate!({ id: 'N1', world } as never),
  }).toEqual({
    history: 2,
    searchClusters: [{ node: 2 }],
    tolerates: 0,
    symmetric: ['node'],
    roles: ['greeter', 'greeter', 'liar'],
    label: '1 of 2',
    narration: 'N1 greets 3 nodes.',
  });
  expect(protocol).toHaveProperty('portrait.face', expect.any(Function));

  const text =
    '---\nprotocol: old-names\n---\n## A\nText.\n=> submit greet to N1\n=> calm down\n```check\nsomebody greeted\nmessages in flight are 0\n```';
  const parsed = parseLesson(text, { protocols: [protocol.id], loaded: [protocol] });
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  expect(checkLesson(parsed.lesson, protocol, undefined).problems).toEqual([]);
});
