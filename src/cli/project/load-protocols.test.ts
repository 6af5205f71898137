/** Mistakes in a protocol file are reported with their line. Each case edits the tutorial's protocol. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it } from 'vitest';
import { join } from '../../node/files/paths.ts';
import * as api from '../../api/index.ts';
import { latest } from '../../simulator/drivers/run.ts';
import { messageOf } from '../../engine/words.ts';
import { protocols, registerProtocol } from '../../protocols/index.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { traceOf } from '../../views/panels/pseudocode/trace.ts';
import { tutorial } from '../../../tools/package/tutorial.ts';
import { loadProtocols, readProtocols } from './load-protocols.ts';

const folder = mkdtempSync(join(tmpdir(), 'parley '));
const file = join(folder, 'chain.ts');
afterAll(() => rmSync(folder, { recursive: true }));

function report(source: string): Promise<string> {
  writeFileSync(file, source);
  return readProtocols(file).then(([one]) => [...one!.warnings, ...one!.violations].join('\n'), messageOf);
}

it('reports nothing for a correct protocol', async () => {
  expect(await report(tutorial.fixed)).toBe('');
});

// The message, the edit, and text from the reported line if that is not the edited one.
it.each<[string, string, string, string?]>([
  ['Unexpected ","', "letter: 'S'", 'letter: '],
  [
    'does not export sned   hint: did you mean "send"?',
    "start } from 'parley';",
    "start, sned } from 'parley'; sned();",
  ],
  ['cannot use Node.js modules', 'const cite', "import 'node:fs'; const cite"],
  ['no protocol is exported', 'export default', 'const hidden ='],
  ['did you mean "requests"?', 'requests:', 'request:'],
  ['kinds.server.timers is missing', 'timers: () => ({ retry: 150 }),', '', 'const server'],
  ['kinds.server.durable must be a function', "() => ['history']", "['history']"],
  ['names "histroy", which is not a field', "['history']", "['histroy']"],
  ['must consist of lowercase letters', "'chain'", "'My chain'"],
  ['unknown kind "replica"; defined: server', 'server: 3', 'replica: 3'],
  ['unknown rule "C.9"', 'fields:', "switches: { X: { says: '', rules: ['C.9'], breaks: [] } }, fields:"],
  [
    'unknown rule "C.8"',
    'fields:',
    "pseudocode: [{ role: '', header: '', lines: [{ text: '', rule: 'C.8' }] }], fields:",
  ],
  ['needs rule', 'fields:', "pseudocode: [{ role: '', header: '', lines: [{ text: '' }] }], fields:"],
  [
    'Cannot read properties of undefined',
    'fields:',
    "pseudocode: [{ role: '', header: '', lines: [{ text: '', rule: 'C.2', values: (x) => x.state.acked }] }], fields:",
  ],
  ['S9', 'nodes: { server', "script: ['crash S9'], nodes: { server"],
  ['requests must return an array of commands', "command('S1', 'a')", "'a'"],
  ['Cannot read properties of undefined', 'Math.max(c.self.acked', 'Math.max(c.state.acked'],
  ['Cannot read properties of undefined', 'message.body.value', 'message.data.value'],
  ['rule C.5 must return an array', '(c) => forward(c)', '(c) => { forward(c); }'],
  ['rule C.5 returned a nested array', '(c) => forward(c)', '(c) => [forward(c)]'],
  ['rule C.5 sends to S9', '(c) => forward(c)', "() => [send('S9', { type: 'Ack' })]"],
  ['rule C.5 asks for the kind "srever"', '(c) => forward(c)', "(c) => c.idsOf('srever').flatMap(() => [])"],
  ['rule C.5 uses the timer "again"', '(c) => forward(c)', "() => [start('again')]"],
  ['rule C.5 changed a state or message in place', '(c) => forward(c)', '(c) => (c.self.acked++, [])'],
  ['two runs with the same seed differ', 'c.command)', 'String(Math.random()))', 'export default'],
  ['rule C.3 never fired', "'C.3': onMessage('Update'", "'C.3': onMessage('Updat'"],
  ['violation must return a sentence', 'return undefined', 'return true', 'violation('],
  ['kinds.server.epoch must be null or a function', 'epoch: null', "epoch: 'acked'"],
  ['epoch must return a whole number, but returned undefined', 'epoch: null', 'epoch: (s) => s.term'],
  ['kinds.server.log must return an array or a Log', '=> state.history', '=> state.acked'],
  ['kinds.server.role must return a string, but returned 1', "'head'", '1', 'role: (_'],
  ['no epoch is declared, so --epoch has no effect', 'epoch: null,', '', 'const server'],
  ['no role is declared', 'role: (_', '// (_', 'const server'],
  ['no decision or log is declared', 'log: (state)', '// (state)', 'const server'],
  ['no workload defined', 'requests:', '//', 'export default'],
  ['no state was reached in which the tail', 'length === 2', 'length < 0'],
  ['PREFIX is violated', "['history']", '[]', 'PREFIX'],
])('reports: %s', async (message, from, to, at = to) => {
  const source = tutorial.fixed.replace(from, to);
  const line = source.slice(0, source.indexOf(at)).split('\n').length;
  const text = await report(source);
  expect(text).toContain(message);
  expect(text.split('\n').find((one) => one.includes(message))).toContain(`chain.ts:${line}:`);
});

it('locates an error in an imported file', async () => {
  writeFileSync(join(folder, 'helper.ts'), "\nthrow new Error('broken');");
  expect(await report(`import './helper.ts';\n${tutorial.fixed}`)).toMatch(
    /parley \w+\/helper\.ts:2:\d+ {2}broken$/,
  );
});

it('refuses the id of a built-in protocol', async () => {
  writeFileSync(file, tutorial.fixed.replace("'chain'", "'raft'"));
  await expect(loadProtocols(file)).rejects.toThrow('the id "raft" is taken by Raft');
});

it('lets one protocol have an id that 0.10.0 did not use', async ({ onTestFinished }) => {
  const builtIn = protocols.nakamoto!;
  onTestFinished(() => registerProtocol('nakamoto', builtIn));
  writeFileSync(file, tutorial.fixed.replace("'chain'", "'nakamoto'"));
  const [loaded] = await loadProtocols(file);
  expect(await protocols.nakamoto!.load()).toBe(loaded!.protocol);
  await expect(loadProtocols(file)).rejects.toThrow('the id "nakamoto" is taken');
});

it.each([
  ["new Set(['a', 'b'])", 'a b'],
  ["new Map([['S1', 2]])", '{S1: 2}'],
  ['Log.of([{ term: 1 }])', '{term: 1}'],
])('displays the field %s', async (code, value) => {
  const source = tutorial.fixed
    .replace('acked: 0', `acked: 0, extra: ${code}`)
    .replace('fields: {', "fields: { extra: '',");
  writeFileSync(file, `import { Log } from 'parley';\n${source}`);
  const { protocol } = (await readProtocols(file))[0]!;
  const { world } = latest(openScenario(protocol, protocol.scenarios[0]!).run);
  expect(protocol.viewModel.fields(world.nodes[0]!, world)[0]).toMatchObject({ name: 'extra', value });
});

it('runs the pseudocode of the reference', async () => {
  const [, code] = /### Pseudocode[^]*?```ts\n([^]*?)```/.exec(
    readFileSync('docs/reference/protocol-api.md', 'utf8'),
  )!;
  const source = tutorial.fixed
    .replace('export default', `${code}\nexport default`)
    .replace('fields:', 'pseudocode, fields:');
  expect(await report(`import { compare, pseudocodeFor } from 'parley';\n${source}`)).toBe('');
  const { protocol } = (await readProtocols(file))[0]!;
  const { run } = openScenario(protocol, {
    ...protocol.scenarios[0]!,
    script: ['submit a to S1', 'deliver Update S1->S2'],
  });
  const { node, procedures } = traceOf(protocol, eventAt(run.branch, latest(run).index), []);
  expect(node).toBe('S2');
  expect(procedures[0]!.lines.map(({ state, values }) => [state, values])).toEqual([
    ['ran', '1 = 1'],
    ['ran', 'a'],
    ['idle', ''],
  ]);
});

it('documents every export of the API', () => {
  const reference = readFileSync('docs/reference/protocol-api.md', 'utf8');
  expect(Object.keys(api).filter((name) => !new RegExp(`\`${name}\\b`).test(reference))).toEqual([]);
});
