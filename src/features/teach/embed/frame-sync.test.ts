import { expect, it, vi } from 'vitest';
import { fakeTime } from '../../../../tools/testing/fake-time.ts';
import { samplePlayer } from '../../../../tools/testing/sample-lesson.ts';
import { embeddedLesson } from './embedded-lesson.ts';
import { syncFrames } from './frame-sync.ts';

it('restores a frame that was unloaded with its slide, but not one of another session', () => {
  fakeTime();
  const stored = new Map<string, string>();
  vi.stubGlobal('sessionStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  /** Returns the step at which the frame opened. */
  function visit(session: string) {
    const view = embeddedLesson(samplePlayer());
    const sync = syncFrames(view, session);
    const { step } = view.progress();
    view.goTo('crash', 0, 0);
    sync.changed();
    sync.close();
    return step;
  }
  expect(['a', 'a', 'b'].map(visit)).toEqual(['election', 'crash', 'election']);
});
