import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { CodeError, type Outcome, type Program } from '../../../../api/handlers/program.ts';
import { TAMPERED } from '../../../../api/handlers/read-result.ts';
import { raft } from '../raft/raft.ts';
import { testStage } from '../testing/run-tests.ts';
import { containedProgram } from './contained-program.ts';
import { LIMITS } from './limits.ts';
import { scriptEngine } from './script-engine.ts';
import { wasmEngine } from './wasm-engine.ts';

const START = 'export function initialState() { return { n: 0 }; }';

/** `top` is on line 2, and `body` on line 4. */
const fileWith = (body: string, top = ''): string =>
  [
    `${START} export const timers = { tick: 50 }; export function onTickTimeout(node) { node.state.n++; }`,
    top,
    'export function onTry(node) {',
    body,
    '}',
  ].join('\n');

const call = (program: Program, handler: string, n = 0): Outcome =>
  program.call(JSON.stringify([handler, 'S1', ['S2'], ['S1', 'S2'], 0, { n }, []]));

const expectWorking = (program: Program): void =>
  expect(call(program, 'onTickTimeout', 7)).toMatchObject({ state: { n: 8 } });

/** The clock stands still, unless a test makes each reading advance it. */
let tick = 0;
beforeEach(() => {
  let now = (tick = 0);
  const clock = { now: () => (now += tick) };
  vi.stubGlobal('performance', clock);
});
afterEach(() => void vi.unstubAllGlobals());

describe('the wasm engine', () => testEngine(wasmEngine));
describe('the script engine', { tags: 'slow' }, () => testEngine(scriptEngine));

it('runs a handler in the script engine, and ends an endless one', async () => {
  const program = await containedProgram(fileWith('for (;;) {}'), scriptEngine);
  expect(JSON.stringify(call(program, 'onTry'))).toContain('onTry did not finish');
  expectWorking(program);
});

function testEngine(engine: typeof wasmEngine) {
  const load = (source: string): Promise<Program> => containedProgram(source, engine);
  const refusal = async (source: string): Promise<unknown> => {
    const error: unknown = await load(source)
      .then((program) => program.initial('S1', ['S2']))
      .catch((thrown: unknown) => thrown);
    return error instanceof CodeError ? `${error.line ?? '-'}: ${error.message}` : error;
  };

  it('passes on the length that a handler gives a timer', async () => {
    const program = await load(
      fileWith('node.setTimer("tick", 70); node.setTimer("tick", { min: 1, max: 2 });'),
    );
    expect(call(program, 'onTry')).toMatchObject({
      calls: [
        ['setTimer', 'tick', 70],
        ['setTimer', 'tick', { min: 1, max: 2 }],
      ],
    });
  });

  it.each([
    [fileWith('let x = ;'), /^4: Syntax error: Unexpected token/],
    [`\uFEFF${fileWith('let x = ;').replaceAll('\n', '\r\n')}`, /^4: Syntax error/],
    [fileWith('if (true) {'), /^5: Syntax error.*bracket further up/],
    [fileWith('let a; let a;'), /^4: SyntaxError: .*redefinition/],
    [fileWith('', 'null.x;'), /^2: TypeError/],
    [fileWith('', 'for (;;) {}'), /did not finish/],
    [fileWith('', "import fs from 'fs'; fs.readFileSync('x');"), /^2: This file cannot import "fs"/],
    [fileWith('', 'throw (async () => 1)();'), /^-: ./],
    [fileWith('', 'globalThis.$open = () => {};'), /\$describe/],
    [fileWith('', 'JSON.stringify = () => "7";'), TAMPERED],
    ['\nexport function initialState() { for (;;) {} }', /^2: initialState did not finish/],
    ['export function initialState() {}', /must be an object, but is undefined/],
    ['export async function initialState() { return {}; }', /Remove async/],
    ['export const initialState = () => new Map();', /must be a plain object/],
    ['export const initialState = () => ({ $disk: 1 });', /"\$disk" is reserved/],
    ['export const initialState = () => ({ a: "x".repeat(1e6) });', /more than 200 kB/],
    ['', /Add "export function initialState\(\)"/],
    ['export function initalState() {}', /Check the spelling of initalState/],
    [`${START} export const timers = { tick: 50 };`, /Add "export function onTickTimeout\(node\)"/],
    [`${START} export const timers = { tick: 0 };`, /needs a length between/],
    [`${START} export const timers = ['tick'];`, /timers must be an object/],
    [`${START} export const timers = { constructor: 5 };`, /cannot be called "constructor"/],
    [' '.repeat(LIMITS.source + 1), /the limit is 100,000/],
  ])('refuses file %#', { tags: 'slow' }, async (source, says) => {
    expect(await refusal(source)).toMatch(says);
  });

  it('refuses a syntax error, and survives an endless loop', async () => {
    expect(await refusal(fileWith('let x = ;'))).toMatch(/^4: Syntax error/);
    const program = await load(fileWith('for (;;) {}'));
    expect(JSON.stringify(call(program, 'onTry'))).toContain('onTry did not finish');
    expectWorking(program);
  });

  it('runs TypeScript, and keeps its line numbers', async () => {
    const program = await load(`#!/usr/bin/env parley
import type { HandlerNode } from 'parley';
import { type NodeId, Handlers } from 'parley';
enum Role { Follower = 'follower' }
const enum Size { Small, Large }
interface State {
  role: Role;
}
export const initialState = (id: NodeId): State => ({ role: Role.Follower, size: Size.Large }) satisfies object;
export function onTry<T>(node: HandlerNode<State>): void {
  (node.state as any).missing!.field = 1;
}`);
    expect(program.initial('S1', [])).toEqual({ role: 'follower', size: 1 });
    expect(call(program, 'onTry')).toMatchObject({ mistake: { line: 11 } });
  });

  it.each<[string, RegExp, number?]>([
    ['node.state.log.push(1);', /^TypeError/, 4],
    ['throw new Error("Too late");', /^Too late\.$/, 4],
    ['throw undefined;', /without a message/],
    ['for (;;) {}', /^onTry did not finish/, 3],
    ['for (;;) try { for (;;) {} } catch {} finally { continue; }', /^onTry did not finish/, 3],
    ['const f = (n) => f(n + 1) + 1; f(0);', /nests too many calls/, 4],
    ['JSON.parse("[".repeat(1e5));', /nests too many calls/],
    ['const a = []; for (;;) a.push("x".repeat(1e5));', /ran out of memory \(32 MB\)/],
    ['let s = "x"; for (;;) s += s;', /ran out of memory/, 4],
    ['for (;;) node.send("S2", { type: "Ping" });', /at most 2000 times/, 4],
    ['node.state.text = "x".repeat(3e5);', /more than 200 kB/],
    ['for (let i = 0; i < 99; i++) node.state.list = { next: node.state.list };', /64 levels deep/],
    ['node.state.me = node.state;', /contains itself/],
    ['node.state.n += undefined;', /"n" is NaN/],
    ['node.send("S2", { type: "Ping", term: NaN });', /Ping message, "term" is NaN/, 4],
    ['node.state.entry = new (class Entry {})();', /"entry" is an instance of a class/],
    ['node.state.f = () => 1;', /"f" is a function/],
    ['node.state.$mistake = 1;', /"\$mistake" is reserved/],
    ['node.state = JSON.parse(\'{"__proto__":{"polluted":1}}\');', /"__proto__" is reserved/],
    ['node.state = null;', /must be an object/],
    ['node.send("S9", { type: "Ping" });', /needs one of S1, S2/, 4],
    ['node.send("S2", {});', /needs a type/, 4],
    ['node.setTimer("tock");', /The timers are: tick/, 4],
    ['node.setTimer("tick", 0);', /needs a length between 1 and 60,000 ms.*but got 0\./, 4],
    ['node.setTimer("tick", NaN);', /but got NaN/, 4],
    ['node.setTimer("tick", "150");', /but got "150"/, 4],
    ['node.setTimer("tick", { min: 300, max: 150 });', /needs a length/, 4],
    ['node.persist("missing");', /names of fields/, 4],
    ['return (async () => {})();', /cannot be async/],
    ['Promise.resolve().then(() => {});', /cannot use promises/, 4],
    ['new Promise(() => {});', /cannot use promises/, 4],
    ['import("fs");', /or import\(\)/, 4],
    ['Math.random();', /give the timer a range/, 4],
    ['Date.now();', /cannot read the time/, 4],
    ['new Date();', /cannot read the time/, 4],
    ['setTimeout(() => {}, 1);', /node\.setTimer/, 4],
    ['clearTimeout(1);', /node\.clearTimer/, 4],
    ['fetch;', /only through its first parameter/, 4],
  ])('explains %s, and still works', { tags: 'slow' }, async (body, says, line) => {
    const program = await load(fileWith(body));
    const { mistake } = call(program, 'onTry');
    expect(mistake?.says).toMatch(says);
    expect(mistake).toMatchObject(line === undefined ? {} : { line });
    expectWorking(program);
  });

  it('recovers from many overflows of the stack', { tags: 'slow' }, async () => {
    const program = await load(fileWith('const f = () => [1].map(f); f();'));
    for (let n = 0; n < 100; n++) expect(call(program, 'onTry', n).mistake?.says).toMatch(/nests too many/);
    expectWorking(program);
  });

  it('watches the clock every few steps, because built-in functions can be slow', async () => {
    const program = await load(fileWith('for (let i = 0; ; i++) if (i === 1000) console.log("late");'));
    tick = 500;
    expect(call(program, 'onTry')).toMatchObject({
      mistake: { says: expect.stringContaining('did not finish') as unknown },
      output: [],
    });
    tick = 0;
    expectWorking(program);
  });

  it('stops running a handler whose failures have taken seconds', async () => {
    const program = await load(fileWith('console.log(node.state.n); for (;;) {}'));
    tick = 50;
    const logged = [0, 1, 2, 3, 4].map((n) => call(program, 'onTry', n).output[0]);
    expect(logged).toEqual(['0', '1', '1', '1', '1']);
  });

  it('ends a loop that swallows the interruption', { tags: 'slow' }, async () => {
    const program = await load(fileWith('for (;;) (async () => { for (;;) {} })();'));
    for (const n of [0, 1]) expect(call(program, 'onTry', n).mistake?.says).toMatch(/did not finish/);
  });

  it.each([
    ['let count = 0;', 'count++;', 'count'],
    ['export let count = 0;', 'count++;', 'count'],
    ['  let first = 0, second = 0;', 'second++;', 'second'],
    ['const { votes } = { votes: new Set() };', 'votes.add(1);', 'votes'],
    ['class Ids { static next = 0; }', 'Ids.next++;', 'Ids'],
    ['globalThis.count = 0;', 'globalThis.count++;', 'globalThis'],
  ])('notices that %s is shared', async (top, body, name) => {
    const { mistake } = call(await load(fileWith(body, top)), 'onTry');
    expect(mistake).toEqual({
      says: expect.stringContaining(`share the variable ${name},`) as unknown,
      line: 2,
    });
  });

  it('accepts constants, helper functions, and words that only look like variables', async () => {
    const top =
      "const ROLES = new Set(['a']), MAX = { n: 3 }; const WORD = /a/g; const twice = (n) => n * 2; function one() { return 1; }\n/*\nlet class = 1\nconst this\n*/";
    const program = await load(
      fileWith('let n = twice(MAX.n); n += one() + ROLES.size; WORD.test("a"); node.state.n = n;', top),
    );
    for (const n of [0, 1, 2]) expect(call(program, 'onTry', n)).toMatchObject({ state: { n: 8 } });
  });

  it('keeps sets, maps and infinity, and notices a NaN after many calls', async () => {
    const program = await load(
      fileWith(
        'node.state.all = node.state.n < 50 ? [new Set([1]), new Map([[1, new Set()]])] : node.state.n < 51 ? NaN : -Infinity;',
      ),
    );
    for (let n = 0; n < 50; n++)
      expect(call(program, 'onTry', n)).toMatchObject({
        state: { all: [new Set([1]), new Map([[1, new Set()]])] },
      });
    expect(call(program, 'onTry', 50).mistake?.says).toMatch(/NaN/);
    expect(call(program, 'onTry', 51)).toMatchObject({ state: { all: -Infinity } });
  });

  it('limits what a handler logs, and keeps it when the handler throws', async () => {
    const program = await load(
      fileWith(
        'console.log("votes", new Set([1])); for (let i = 0; i < 99; i++) console.log("x".repeat(999)); null.x;',
      ),
    );
    const lines = Array.from({ length: LIMITS.outputLines - 1 }, () => 'x'.repeat(LIMITS.outputWidth));
    expect(call(program, 'onTry').output).toEqual(['votes [1]', ...lines, '…']);
    expect(call(program, 'onTickTimeout').output).toEqual([]);
  });

  it('offers nothing of its host', async () => {
    const names =
      'fetch XMLHttpRequest WebSocket importScripts process self window document localStorage postMessage WebAssembly std os';
    const body = `const root = node.send.constructor('return this')(); node.state.n = '${names}'.split(' ').filter((name) => name in root);`;
    expect(call(await load(fileWith(body)), 'onTry')).toMatchObject({ state: { n: [] } });
  });

  /** The file replaces the runner, so that it can return any text. */
  const forging = (result: string, source = fileWith('')): string =>
    `${source}\nfor (const name of ['$call', '$quickCall']) Object.defineProperty(globalThis, name, { get: () => () => ${JSON.stringify(result)}, set() {} });`;

  it.each([
    '',
    'null\n[]',
    '[]\n[]',
    '{}\n7',
    '{}\n[null]',
    '{}\n[["launch"]]',
    '{}\n[["send","S2",null]]',
    '{}\n[["send",{},{"type":"A"}]]',
    '{}\n[["setTimer","__proto__"]]',
    '{}\n[["setTimer","tick",-1]]',
    '{}\n[["persist","__proto__",{"polluted":1}]]',
    '{}\n[["persist","$applied",7]]',
    '{"a":{"$map":[1]}}\n[]',
    `{}\n[${Array.from({ length: 2_001 }, () => '["apply",1]').join()}]`,
  ])('refuses forged result %#', { tags: 'slow' }, async (result) => {
    expect(call(await load(forging(result)), 'onTry').mistake?.says).toBe(TAMPERED);
    expect({}).not.toHaveProperty('polluted');
  });

  it.each(['JSON.parse = () => 1;', 'JSON.stringify = () => "{";', 'Array.prototype.join = () => "]";'])(
    'survives %s',
    async (body) => {
      expect(call(await load(fileWith(body)), 'onTry').mistake?.says).toMatch(/\w+ \w+.*\.$/);
    },
  );

  const state = JSON.stringify({ role: 'follower', currentTerm: 0, log: [], commitIndex: 0 });
  it.each([
    ['"S9",{"type":"RequestVote"}', TAMPERED],
    ['"S2",{"type":"constructor"}', /"constructor" has no handler/],
    ['"S2",{"type":"__proto__"}', /"__proto__" has no handler/],
  ])('fails a stage cleanly when a forged result sends %s', async (message, says) => {
    const source = raft.starter.replace("node.setTimer('election');", '');
    const { failure } = testStage(raft, await load(forging(`${state}\n[["send",${message}]]`, source)), 1);
    expect(failure?.says).toMatch(says);
  });
}
