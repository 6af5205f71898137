/** A short lecture with one item of most kinds, which takes its steps from the sample lesson. */
import { vi } from 'vitest';
import { checkText } from '../../src/features/editor/check-text.ts';
import {
  type LoadedLecture,
  prepareLecture,
} from '../../src/features/teach/lectures/content/load-lecture.ts';
import { parseLecture } from '../../src/course/lecture/parse.ts';
import { fakeTime } from './fake-time.ts';
import { SAMPLE_LESSON } from './sample-lesson.ts';

const SAMPLE_LECTURE = `---
lecture: 2
id: week-1
title: Week 1
---

## Welcome {#welcome}

Today is about elections.

## {#step step=sample/crash}

## A question {#own}

~~~predict
Is two a majority of three?
- [x] Yes
- [ ] No
~~~

## {#problem practice=raft-election/1}

## {#lab lab="#/lab/raft/three?seed=1&at=5"}
`;

/** Checks lessons in this thread. */
class CheckWorker extends EventTarget {
  postMessage(text: string): void {
    void checkText(text).then((outcome) =>
      this.dispatchEvent(new MessageEvent('message', { data: outcome })),
    );
  }
  terminate(): void {}
}

export const stubCheckWorker = (): void => void vi.stubGlobal('Worker', CheckWorker);

/** Checks lessons without a worker, and installs the fake clock. */
export function stubLessonChecks(): void {
  fakeTime();
  stubCheckWorker();
  vi.stubGlobal('document', Object.assign(new EventTarget(), { querySelector: () => null }));
}

export function loadSampleLecture(): Promise<LoadedLecture> {
  stubLessonChecks();
  return prepareLecture('week-1', {
    ...parseLecture(SAMPLE_LECTURE).lecture!,
    lessons: { sample: SAMPLE_LESSON },
  });
}
