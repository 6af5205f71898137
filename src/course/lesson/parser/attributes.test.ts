import { expect, it, vi } from 'vitest';
import type { Report } from '../problem.ts';
import { listIn, readAttributes } from './attributes.ts';
import { parseLesson } from './parse.ts';

const LESSON = `---
protocol: raft
hide: [nextIndex, fields]
---

## Votes {show=network,logs introduce=nextIndex,fields #votes}

\`\`\`challenge only=deliver,crash rule=SW-VOTE1,SW-JOINT routine=RequestVote,RequestVoteReply nodes=S1,S2,S3
Crash a server.
:= S1 is down
=> crash S1
Rule: Vote once.
\`\`\`

That was easy.
`;

it.each([', ', ' , ', ' ,', ',\u00a0 '])(
  'reads every list with %j between its items, quoted or not',
  (comma) => {
    const expected = parseLesson(LESSON);
    expect(expected).toMatchObject({ ok: true });
    for (const quote of ['', '"']) {
      const typed = LESSON.replace(/(?<=\w=)\S+/g, (list) => quote + list.replaceAll(',', comma) + quote);
      expect(parseLesson(typed)).toEqual(expected);
    }
  },
);

it.each(['only=a, b, moves=3 #id', 'only=a, b, #id moves=3', 'only=" a b" moves=3 #id'])(
  'finds the end of the list in %s',
  (text) => {
    const report = vi.fn<Report>();
    const { id, named } = readAttributes(text, 1, 1, ['only', 'moves'], report);
    expect([listIn(named.only!.value), named.moves?.value, id?.value]).toEqual([['a', 'b'], '3', 'id']);
    expect(report).not.toHaveBeenCalled();
  },
);

it('reports an empty list', () => {
  expect(parseLesson(LESSON.replace('deliver,crash', ','))).toMatchObject({
    problems: [{ message: 'unknown move ""' }],
  });
});
