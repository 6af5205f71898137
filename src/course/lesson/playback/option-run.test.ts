import { expect, it } from 'vitest';
import { sampleLesson } from '../../../../tools/testing/sample-lesson.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { inFileOrder, questionsOf } from '../questions.ts';
import { optionRun } from './option-run.ts';
import { playLesson } from './playback.ts';

const lesson = sampleLesson(`## Election

S3 crashes.
=> crash S3

~~~predict
Is S2 up afterwards?
- [x] Yes := S2 is up
- [ ] No := S2 is down
      possible if it crashes too := crash S2
~~~

S1 crashes.
=> crash S1
`);

it('branches from the question for an option that is possible, and leaves the script alone', () => {
  const playback = playLesson(lesson, raft);
  const { length } = playback.branch.moments;
  const [question] = questionsOf(lesson);
  const [correct, possible] = inFileOrder(question!.prediction).options.map((option) =>
    optionRun(raft, playback, question!, option),
  );
  const { by, world } = latest(possible!);
  expect([by, world.nodes.filter(({ up }) => !up).map(({ id }) => id)]).toEqual(['user', ['S2', 'S3']]);
  expect([correct, playback.branch.moments.length]).toEqual([undefined, length]);
});
