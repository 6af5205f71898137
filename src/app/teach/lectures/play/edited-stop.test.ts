import { expect, it } from 'vitest';
import { CURRENT_RELEASE } from '../../../../course/compat/version.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { writeRoute } from '../../../../playback/links/route.ts';
import { prepareLecture } from '../content/load-lecture.ts';
import { editedStop } from './edited-stop.ts';

it.each([
  ['## {demo=figure-8}', 1, '#/write/demo--figure-8/two/write-b'],
  ['## {demo=figure-8}\n\nMy introduction.', 1, '#/write/demo--figure-8/two/elect-s1'],
  ['## {step=raft-figure-8/three}', 1, '#/write/raft-figure-8/three/crash-s5'],
  ['## {step=raft-figure-8/no-such}', 0, undefined],
  ['## A slide', 0, undefined],
])('edits %j, at stop %i, under %s', async (item, stop, address) => {
  const { items, lecture } = await prepareLecture(
    'test',
    parseLecture(`---\nlecture: 3\nrelease: ${CURRENT_RELEASE}\n---\n\n${item}`).lecture!,
  );
  const route = editedStop(items[0]!, stop, lecture);
  expect(route && writeRoute(route)).toBe(address);
});
