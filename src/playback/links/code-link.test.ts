import { expect, it } from 'vitest';
import { packCode, unpackCode } from './code-link.ts';

const code = 'export const größe = "漢字";\n'.repeat(20);

it('carries code up to the limit, which counts characters', () => {
  expect(unpackCode(packCode(code), code.length)).toBe(code);
  expect(unpackCode(packCode(code), code.length - 1)).toBeUndefined();
});

it('refuses another version, a wrong checksum and missing data', () => {
  const [, data, checksum] = packCode(code).split('.');
  const other = packCode('other').split('.')[2];
  for (const link of [
    `2.${data}.${checksum}`,
    `1.${data}.${other}`,
    `1.${data!.slice(0, -9)}.${checksum}`,
    '',
  ])
    expect(unpackCode(link, 10_000), link).toBeUndefined();
});
