/** A program that uses a name from the changelog's table of removed names gets the error for an unknown name. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it } from 'vitest';
import { join, resolve } from '../../src/node/files/paths.ts';
import type { ViewModel } from '../../src/engine/view-model.ts';
import { messageOf } from '../../src/engine/words.ts';
import { checkedViewModel } from '../../src/api/checked-view-model.ts';
import { readProtocols } from '../../src/cli/project/load-protocols.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import { checkLesson } from '../../src/course/lesson/read.ts';
import { program } from '../programs.mjs';
import { parley } from '../testing/command-line.ts';
import { writeDeclarations } from './declarations.ts';
import { protocolIn } from './tendermint.ts';

const root = mkdtempSync(join(tmpdir(), 'parley-'));
afterAll(() => rmSync(root, { recursive: true }));

interface Parts {
  readonly imports?: string;
  readonly rule?: string;
  readonly definition?: string;
}

const sourceWith = ({ imports = '', rule = '', definition = '' }: Parts): string => `
  import { claim, defineProtocol, rulesFor, send, ${imports} } from 'parley';
  const HELLO = rulesFor().onBoot({ cite: '', says: '', then: (c) => [send(c.peers[0], { type: 'Hello' })], ${rule} });
  export default defineProtocol({
    id: 'hello', title: 'Hello', cite: '', properties: {},
    kinds: { node: { letter: 'N', initial: () => ({}), durable: () => [], timers: () => ({}), rules: { HELLO } } },
    scenarios: [{ id: 'two', title: 'Two', says: '', nodes: { node: 2 } }],
    ${definition}
  });`;

function errorOf(parts: Parts): Promise<string | undefined> {
  const file = join(root, 'hello.ts');
  writeFileSync(file, sourceWith(parts));
  return readProtocols(file).then(() => undefined, messageOf);
}

type Case = readonly [name: string, parts: Parts, error: string];

const cases = (names: string, partsOf: (name: string) => Parts, error = 'NAME is not a known key'): Case[] =>
  names.split(' ').map((name) => [name, partsOf(name), error.replace('NAME', name)]);
/** `KEY` in the text of a definition or a view model stands for each name. */
const inDefinition = (names: string, text: string, error?: string): Case[] =>
  cases(names, (name) => ({ definition: text.replace('KEY', name) }), error);
const inViewModel = (names: string, text: string, error?: string): Case[] =>
  inDefinition(names, `viewModel: { ${text} }`, error);
const inCell = (names: string, text: string): Case[] =>
  inViewModel(names, `received: () => ({ rows: [{ cells: [{ relayed: [{ ${text} }] }] }] })`);

const IN_PROTOCOLS: readonly Case[] = [
  ...inDefinition('portrait casts bears alike', 'KEY: {}'),
  ...inDefinition('scrolls', 'adversary: { KEY: {} }'),
  ...inDefinition('words reword', 'adversary: { tampering: { KEY: () => [] } }'),
  ...cases('tells', (name) => ({ rule: `${name}: () => ''` })),
  ...cases('kin keeps runs', (name) => ({ rule: `when: (c) => c.${name}('a')` }), 'c.NAME is not a function'),
  ...cases('state', (name) => ({ imports: name, rule: `when: ${name}` }), 'does not export NAME'),
  // Without the error, each of these loops would do nothing.
  ...[
    "properties: { P: { name: '', says: '', violation(world) { for (const id in world.KEY) return id; } } }",
    "sometimes: { S: { says: '', test(world) { for (const id in world.KEY) return true; } } }",
    'history: { start: () => 0, next(was, { after }) { for (const id in after.KEY) return 1; } }',
    'requests(world) { for (const id in world.KEY); return []; }',
    'viewModel: { nodeDisplay(node, world) { for (const id in world.KEY); return {}; } }',
  ].flatMap((text) => inDefinition('flights traitors', text)),
  ...inDefinition('cast', 'requests: ({ setup }) => setup.KEY.ids', 'Cannot read properties of undefined'),
  ...inViewModel('face capsule stage further position matter bound leftOut', 'KEY: {}'),
  ...inViewModel('notebooks candidacies heard outlook scope headline', 'KEY: {}'),
  ...inViewModel('theatre post', "scenery: 'KEY'", 'cannot be "NAME"'),
  ...inViewModel('answers', 'lazy: { KEY: [] }'),
  ...inViewModel('notebooks', "lazy: { queries: ['KEY'] }", 'cannot be "NAME"'),
  ...inViewModel('byPlace', 'phases: [{ KEY: true }]'),
  ...inViewModel('heard ring', 'nodeDisplay: () => ({ KEY: [] })'),
  ...inViewModel('word instead seals', 'messageDisplay: () => ({ KEY: [] })'),
  ...inViewModel('by good', 'messageDisplay: () => ({ signatures: [{ KEY: 1 }] })'),
  ...inViewModel('beat', "messageDisplay: () => ({ shape: 'KEY' })", 'cannot be "NAME"'),
  ...inViewModel('folded', 'log: () => ({ KEY: {} })'),
  ...inViewModel('told', "decided: () => ({ through: 1, at: () => ({ KEY: 'C1' }) })"),
  ...inViewModel('clashes', 'operations: () => ({ bars: [{ KEY: true }] })'),
  ...inViewModel('on place word', 'instanceOf: () => ({ KEY: 1 })'),
  ...inViewModel('answers', 'quorumProgress: () => [{ tallies: [{ KEY: [] }] }]'),
  ...inViewModel('bars ballots', 'electable: () => [{ KEY: [] }]'),
  ...inViewModel('had', 'electable: () => [{ counts: [{ KEY: 1 }] }]'),
  ...inCell('said also counts below instead seals', 'KEY: []'),
  ...inCell('by good', 'signatures: [{ KEY: 1 }]'),
  ...inViewModel('starts ends here', 'valency: () => ({ KEY: [] })'),
  ...inViewModel('says ends open', 'valency: () => ({ initialStates: [{ KEY: [] }] })'),
  ...inViewModel('ends', 'valency: () => ({ choices: [{ KEY: [] }] })'),
];

it('accepts the protocol that the cases change', async () => expect(await errorOf({})).toBeUndefined());

it.each(IN_PROTOCOLS)('refuses %s in %j', async (_, parts, error) => {
  const found = await errorOf(parts);
  expect(found).toMatch(/hello\.ts:\d+:\d+ {2}/);
  expect(found).toContain(error);
});

it('refuses a removed member that is loaded on demand', async () => {
  const load = () => Promise.resolve({ notebooks: () => [] } as Partial<ViewModel>);
  const { lazy } = checkedViewModel({ lazy: { queries: [], load } });
  await expect(lazy.load()).rejects.toThrow('notebooks is not a known key');
});

it('fails a claim that reads happenings', async () => {
  const definition = "claims: [claim('all is quiet', '', ({ happenings }) => happenings.length >= 0)]";
  const protocol = await protocolIn(sourceWith({ definition }));
  const text = '---\nprotocol: hello\n---\n## A\nText.\n=> settle\n```check\nall is quiet\n```';
  const parsed = parseLesson(text, { protocols: [protocol.id], loaded: [protocol] });
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  expect(JSON.stringify(checkLesson(parsed.lesson, protocol, undefined).problems)).toContain('of undefined');
});

const TYPES = ['Portrait', 'Happening'];

it('type-checks a protocol against the declarations of the package, which lack the removed types', () => {
  writeDeclarations(join(root, 'types'));
  cpSync('tools/package/fixtures/tendermint.ts.txt', join(root, 'tendermint.ts'));
  writeFileSync(join(root, 'old.ts'), `export type { ${TYPES.join(', ')} } from 'parley';`);
  const compilerOptions = {
    types: [],
    paths: { parley: ['./types/api/index.d.ts'] },
    skipLibCheck: false,
    noUncheckedIndexedAccess: false,
  };
  const config = { extends: resolve('tsconfig.json'), compilerOptions, include: ['tendermint.ts', 'old.ts'] };
  writeFileSync(join(root, 'tsconfig.json'), JSON.stringify(config));
  const { stdout } = spawnSync(...program('tsc', '-p', root), { encoding: 'utf8' });
  expect(stdout.trim().split('\n')).toEqual(
    TYPES.map((name): unknown => expect.stringContaining(`no exported member '${name}'`)),
  );
});

const FLAGS = [
  ['--errands', '--errands 1', '--errands'],
  ['dice', '--search dice', '--search must be'],
  ['breadth', '--search breadth', '--search must be'],
] as const;

it.each(FLAGS)('refuses %s on the command line', async (_, flags, error) => {
  const { code, errors } = await parley('explore', 'raft', ...flags.split(' '));
  expect([code, errors]).toEqual([2, expect.stringContaining(error)]);
});

const FIELDS = ['standing', 'wish', 'deeds', 'errands'];

it('writes no field of the JSON a second time', async () => {
  const { out } = await parley(...'explore raft --search exhaustive --nodes 2 --depth 1 --json'.split(' '));
  expect(out).toMatch(/"progress".*"settings".*"userActions".*"adminCommands"/);
  for (const name of FIELDS) expect(out).not.toContain(`"${name}"`);
});

it('has no script and no benchmark called explore', () => {
  expect(JSON.parse(readFileSync('package.json', 'utf8'))).not.toHaveProperty('scripts.explore');
  const bench = spawnSync(process.execPath, ['tools/bench.mjs', 'explore', '--list'], { encoding: 'utf8' });
  expect([bench.status, bench.stderr]).toEqual([1, expect.stringContaining('No such bench')]);
});

it('covers the names in the changelog, and no others', () => {
  const table = /\| Where \| Removed name \|[^]*?\n\n/.exec(readFileSync('CHANGELOG.md', 'utf8'))![0];
  const listed = table.split('\n').flatMap((row) => row.split('|')[2]?.match(/(?<=`)[\w-]+(?=`)/g) ?? []);
  const tested = [...IN_PROTOCOLS, ...FLAGS].map(([name]) => name);
  expect(new Set(listed)).toEqual(new Set([...tested, ...TYPES, ...FIELDS, 'happenings', 'explore']));
});
