import { expect, it } from 'vitest';
import { course, fixture, openLink } from '../../../tools/release/test-support.ts';
import { releasedOutline } from './released-steps.ts';
import { outlineOf } from './step-outline.ts';

const ID = 'raft-paused-leader';

it('does not take fencing for a change to the run of a released step', async () => {
  const today = outlineOf(course.get(ID)!).steps.find(({ id }) => id === 'report')!;
  expect(today.run).toBe(
    (await releasedOutline({ kind: 'step', target: `${ID}/report`, release: '0.10.0' }))!.run,
  );
});

it('opens a released link to a stop in the current lesson, although that has fencing', async () => {
  const links = fixture<(readonly [string])[]>('aaafa1dd', 'lesson-links').map(([link]) => link);
  const link = links.find((one) => one.startsWith(`#/lesson/${ID}/report?`) && one.includes('rev='))!;
  const { lessonPlayer, warning } = await openLink(link);
  expect([lessonPlayer.lesson.id, warning]).toEqual([ID, undefined]);
});
