/** A short lesson for tests that need a player, but no particular content. */
import { type Lesson, plain } from '../../src/course/lesson/lesson.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import {
  createLessonPlayer,
  type LessonPlayer,
  type StepRange,
} from '../../src/playback/player/lesson-player.ts';
import { raft } from '../../src/protocols/raft/raft.ts';

export const SAMPLE_LESSON = `---
id: sample
title: Sample
protocol: raft
cluster:
  nodes: [S1, S2, S3]
---

## Election {#election}

The cluster starts.
=> stop

S1 wins term 1.
=> elect S1

The followers hear from it.
=> settle

## Crash {#crash}

~~~predict
S1 crashes, and S2 times out. Who leads?
- [ ] S1 := S1 is leader
- [x] S2 := S2 is leader
- [ ] S3 := S3 is leader
Why: S2 and S3 are a majority.
~~~

S2 wins term 2.
=> crash S1
=> elect S2

## Survivors {#survivors}

~~~predict pick=many
Which servers are up?
- [ ] S1 := S1 is up
- [x] S2 := S2 is up
- [x] S3 := S3 is up
Why: Only S1 crashed.
~~~

Nothing else has failed.
=> settle
`;

/** The indexes of its stops. */
export const STOPS = { start: 0, elected: 1, settled: 2, asksOne: 3, answersOne: 4, asksMany: 5, last: 6 };

export function sampleLesson(text = SAMPLE_LESSON): Lesson {
  const result = parseLesson(text);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.lesson;
}

export const samplePlayer = (lesson = sampleLesson(), part?: StepRange): LessonPlayer =>
  createLessonPlayer(lesson, raft, undefined, part);

/** Where the open question shows an option. Options are shuffled. */
export const optionCalled = (lessonPlayer: LessonPlayer, label: string): number =>
  lessonPlayer.openQuestion()!.prediction.options.findIndex(({ text }) => plain(text) === label);

/** Goes to a question, picks these options and reveals the answer. */
export function answerAt(lessonPlayer: LessonPlayer, stop: number, ...labels: readonly string[]): void {
  lessonPlayer.go(stop);
  for (const label of labels) lessonPlayer.pick(optionCalled(lessonPlayer, label));
  lessonPlayer.go(stop + 1);
}
