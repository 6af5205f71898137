import { expect, it } from 'vitest';
import { sameShape } from './memo.ts';

it('notices a key that has taken the place of an undefined one', () => {
  expect(sameShape({ id: 1, title: undefined }, { id: 1, isInvited: true })).toBe(false);
  expect(sameShape({ id: 1, title: undefined }, { id: 1, title: undefined })).toBe(true);
});
