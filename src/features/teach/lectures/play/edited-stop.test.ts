import { expect, it } from 'vitest';
import { CURRENT_RELEASE } from '../../../../course/lesson/course/version.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { prepareLecture } from '../content/load-lecture.ts';
import { stopEditorOf } from './edited-stop.ts';
import { createLecturePlayer } from './lecture-player.ts';

it.each([
  ['own-a', '## {demo=figure-8}', 1, 'in place at two/write-b'],
  ['own-a', '## {demo=figure-8 from=two/write-b}', 0, 'in place at two/write-b'],
  ['own-a', '## {demo=figure-8}\n\nMy introduction.', 1, 'in place at two/elect-s1'],
  ['own-a', '## {demo=figure-8}\n\nMy introduction.', 0, '#/lectures/own-a/edit/figure-8'],
  ['raft-lecture', '## {step=raft-figure-8/three}', 1, 'in place at three/crash-s5'],
  ['demo--figure-8', '## {demo=figure-8}', 1, '#/write/demo--figure-8/two/write-b'],
  ['own-a', '## A slide', 0, '#/lectures/own-a/edit/a-slide'],
  ['raft-lecture', '## {step=raft-figure-8/no-such}', 0, undefined],
])('in %s, edits %j at stop %i: %s', async (key, item, stop, expected) => {
  const { lecture } = parseLecture(`---\nlecture: 3\nrelease: ${CURRENT_RELEASE}\n---\n\n${item}`);
  const player = createLecturePlayer(await prepareLecture(key, lecture!), () => undefined);
  let found: string | undefined;
  const editor = stopEditorOf(player, stop, (edited) => (found = `in place at ${edited.stop.place}`));
  if (editor && 'href' in editor) found = editor.href;
  else editor?.onClick();
  expect(found).toBe(expected);
});
