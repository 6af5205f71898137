import { expect, it } from 'vitest';
import { samplePoll } from '../../../../tools/testing/class-clients.ts';
import { EMPTY_SCREEN, MAX_PICTURE_LENGTH } from './logic/messages.ts';
import { publicationOf } from './publication.ts';

const picture = { id: 'p1', jpeg: '/9j/'.padEnd(MAX_PICTURE_LENGTH, 'A') };
const screen = { ...EMPTY_SCREEN, picture: { aspect: 1, text: 'Majorities' }, poll: samplePoll };

it('names the picture in the screen only if it is sent along', () => {
  expect(publicationOf(screen, picture)).toMatchObject({ screen: { picture: { id: 'p1' } }, picture });
  expect(publicationOf(screen, undefined)).toEqual({ screen });
});

it('leaves out the picture rather than the question when both do not fit in a message', () => {
  const options = new Array(10).fill([
    { kind: 'text', text: '多'.repeat(1000) },
  ]) as typeof samplePoll.options;
  const crowded = { ...screen, poll: { ...samplePoll, options } };
  expect(publicationOf(crowded, picture)).toEqual({ screen: crowded });
});
