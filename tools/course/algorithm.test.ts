/** What the lessons show of the running algorithm. */
import { expect, it } from 'vitest';
import { stopTrace } from '../../src/app/stop/stop-trace.ts';
import type { LessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { currentStopView } from '../../src/playback/player/stop-view.ts';
import { excerptOf } from '../../src/views/panels/pseudocode/excerpt.ts';
import { course } from '../release/test-support.ts';
import { readStops } from './lesson-stops.ts';

const traceAt = (lessonPlayer: LessonPlayer) =>
  stopTrace(lessonPlayer, currentStopView(lessonPlayer), lessonPlayer.currentStop().to);

it.each([...course.keys()])('%s shows only real values, and none while a question is open', (id) => {
  readStops(id, (lessonPlayer, _step, stop) => {
    const trace = traceAt(lessonPlayer);
    if (stop.asks !== undefined) expect(trace).toBeUndefined();
    for (const { values } of trace?.procedures.flatMap(({ lines }) => lines) ?? [])
      expect(values).not.toMatch(/undefined|NaN|Infinity/);
  });
});

it.each([
  ['five-servers/crash', 2, 'S5', 'if a majority has voted: has 3, needs 3'],
  ['five-servers/promise', 1, 'S1', 'if own log is more up to date: deny last term 2 > 0'],
  ['raft-diverging-logs/agreed', 0, 'S1', 'append it with currentTerm index 1, term 1'],
  ['raft-diverging-logs/agreed', 1, 'S5', 'reply success '],
  ['raft-diverging-logs/nap', 4, 'S3', 'commitIndex ← N 4 → 5'],
  ['paxos-four-phases/accepted', 1, 'A1', 'na ← n; va ← v cat at 1'],
  ['raft-log-repair/conflict', 0, 'S3', 'if log[prevLogIndex].term ≠ prevLogTerm: 2 ≠ 3'],
  ['raft-log-repair/conflict', 2, 'S3', 'delete a conflicting entry and all after it entries 6–7'],
  ['raft-log-repair/short', 1, 'S4', 'if log[prevLogIndex].term ≠ prevLogTerm: no entry 6'],
  ['paxos-four-phases/bound', 1, 'P2', 'else: v ← the va with the highest na cat'],
  ['paxos-four-phases/highest', 2, 'P3', 'send Accept(n, v) Accept(3, dog)'],
  ['pbft-three-phases/good', 1, 'S3', 'if a quorum sent matching COMMITs: has 3, needs 3'],
  ['generals-om-zero/silence', 1, 'L3', 'use RETREAT for each missing value 1 missing'],
])('%s, stop %i, highlights what its text is about', (path, stopNumber, node, line) => {
  const trace = readStops(path, traceAt)[stopNumber]!;
  expect(trace.node).toBe(node);
  const ran = excerptOf(trace).flatMap(({ lines }) => lines.filter(({ state }) => state === 'ran'));
  expect(ran.map(({ text, values }) => `${text} ${values}`)).toContain(line);
});
