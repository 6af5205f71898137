/** A lesson of one step about three Raft servers, of which S1 leads, and a client. */
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { sampleLesson } from './sample-lesson.ts';

/** Its first stop has these actions and, if there are `lines`, a figure of them. */
export const figureLesson = (actions: readonly string[], lines: readonly string[] = [], rest = ''): Lesson =>
  sampleLesson(`---
protocol: raft
cluster: { nodes: [S1, S2, S3], clients: [C1], latency: 10ms }
---

## Step

=> elect S1
=> settle

Something happens.
${actions.map((action) => `=> ${action}`).join('\n')}

${lines.length > 0 ? ['~~~figure', ...lines, '~~~'].join('\n') : ''}

${rest}`);
