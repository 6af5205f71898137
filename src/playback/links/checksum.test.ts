import { expect, it } from 'vitest';
import { fromBase64 } from '../../course/encoding/base64.ts';
import { checksum } from './checksum.ts';

it('folds the published FNV-1a hash of “a”, e40c292c, to 24 bits', () => {
  expect([...fromBase64(checksum('a'), 'url')]).toEqual([0x0c, 0x29, 0x2c ^ 0xe4]);
});
