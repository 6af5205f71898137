import { expect, it } from 'vitest';
import type { AnyTask } from '../../course/lesson/lesson.ts';
import type { OpenTask } from '../../course/lesson/task/task.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { allowedMovesInWords } from './allowed-moves.ts';

const run = startRun(raft, setupOf(raft, { nodes: { server: 3, client: 1 } }));

it.each<[Pick<AnyTask, 'only' | 'targets'>, string]>([
  [{}, 'Any fault is allowed.'],
  [{ only: ['deliver'] }, 'You may only deliver messages.'],
  [{ only: ['turn', 'settle'], targets: { turn: ['S1', 'S2'] } }, 'You may only make S1 or S2 lie.'],
  [
    { only: ['restart', 'crash', 'timeout'], targets: { crash: ['S1', 'S2', 'S3'], timeout: ['election'] } },
    'You may restart a node, crash a server, or fire an election timer.',
  ],
  [
    { only: ['timeout', 'ask'], targets: { timeout: ['S3'], ask: ['C1'] } },
    'You may fire a timer at S3, or make a request at C1.',
  ],
])('says that %j means “%s”', (task, words) => {
  expect(allowedMovesInWords({ task, run } as OpenTask)).toBe(words);
});
