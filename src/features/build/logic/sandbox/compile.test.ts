import { expect, it } from 'vitest';
import { compile, lineOf, normalized } from './compile.ts';
import { LIMITS } from './limits.ts';

it('finds a declaration before a mention, and only whole names', () => {
  const source = normalized('\uFEFFuse(votes, term);\r\nlet votesFor;\rexport const votes = 1;');
  expect(source).toBe('use(votes, term);\nlet votesFor;\nexport const votes = 1;');
  expect(['votes', 'term', 'vote'].map((name) => lineOf(source, name))).toEqual([3, 1, undefined]);
});

it('removes types, keeps line numbers and exposes every name that is not reserved', () => {
  const code = compile('#!node\ntype A = 1;\nlet votes: A = 1;');
  expect(code.split('\n')[2]).toBe('let votes = 1;');
  expect(code).toContain('["votes", () => votes]');
  expect(code).not.toMatch(/"let"|#!/);
});

it('suspects an open bracket only at the end, and limits the length', () => {
  expect(() => compile('function f() {\nlet a;\n')).toThrow('bracket further up');
  expect(() => compile('let = = 1;\nlet a;')).toThrow(/^Syntax error(?!.*bracket)/);
  expect(() => compile(' '.repeat(LIMITS.source))).not.toThrow();
  expect(() => compile(' '.repeat(LIMITS.source + 1))).toThrow('the limit is');
});
