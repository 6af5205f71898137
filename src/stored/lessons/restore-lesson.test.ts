import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkLesson, readLesson } from '../../course/lesson/read.ts';
import { allProtocols, protocolCalled } from '../../protocols/index.ts';
import { respelled, restoreLessonFile } from './restore-lesson.ts';
import { withCurrentAttributes } from './old-spellings.ts';

const respelledIn = async (protocol: string, text: string): Promise<string> =>
  respelled(text, [(await protocolCalled(protocol))!], []);

/** An example of every spelling that the protocols have given up, written as `PROTOCOLS: OLD => CURRENT`. */
const EXAMPLES = readFileSync('src/stored/lessons/old-spellings.txt', 'utf8')
  .trim()
  .split('\n')
  .map((row) => row.split(/: | => /) as [protocols: string, old: string, current: string]);

it('rewrites every old spelling in each protocol that had it', async () => {
  for (const [protocols, old, current] of EXAMPLES)
    for (const id of protocols.split(' '))
      expect.soft(await respelledIn(id, old), `${id}: ${old}`).toBe(current);
});

// Otherwise it would not be rewritten in a lesson that runs such a protocol beside its own.
it('lists no spelling to which a protocol gives another meaning', { tags: ['slow'] }, async () => {
  const all = Object.values(await allProtocols());
  for (const [, old, current] of EXAMPLES) expect.soft(respelled(old, all, []), old).toBe(current);
});

it.each([
  ['both: TELL  S1 cat and dog', 'both: submit cat and dog to S1'],
  ['run until applied of S1, S2 is 1', 'run until lastApplied of S1, S2 is 1'],
  ['begin again, then lull every node', 'reset, then end stickiness of every node'],
  [
    'after tell S1 X=1 then beside: lull S2: not (Done once is broken or applied of S1 is 1) and Quorums meet',
    'after submit X=1 to S1 then beside: end stickiness of S2: not (At-most-once execution is broken or lastApplied of S1 is 1) and Quorum intersection',
  ],
  [
    'at least 1 of (Match is true), (not C1 waits for an answer) (Done once)',
    'at least 1 of (Accurate matchIndex), (not C1 waits for a reply) (At-most-once execution)',
  ],
  ['applied of {node} is {1|2}', 'lastApplied of {node} is {1|2}'],
  ['submit applied of to S1', 'submit applied of to S1'],
  ['S1 says X=1 in its AppendEntries to S2', 'S1 says X=1 in its AppendEntries to S2'],
  ['S1 gives up', 'S1 gives up'],
])('rewrites the phrases in %j, and nothing else', async (old, current) => {
  expect(await respelledIn('raft', old)).toBe(current);
});

it.each([
  [
    '## show=stage {fig="show=stage" show="Stage, rules"}',
    '## show=stage {fig="show=stage" show="network, algorithm"}',
  ],
  ['Write `{focus=stage}`. {#a} {focus=stage}', 'Write `{focus=stage}`. {#a} {focus=network}'],
  ['```task show=grid:3x3, slots eyes=S1', '```task show=grid:3x3, certificates viewpoint=S1'],
])('renames the attributes in %j, and no text', (old, current) => {
  expect(withCurrentAttributes(old)).toBe(current);
});

const OLD_LESSON = `---
protocol: raft
---

## Copy {show=stage,rules,notebook eyes=S1}

Write \`show=stage\` for the network. {focus=stage}

=> elect S1

The leader takes a command.

=> tell S1
X=1

It sends the entry.

=> rep S1 -> S2

\`\`\`check
applied of S1 is 0 or applied of S1 is 1
One vote a term
\`\`\`

\`\`\`figure
run tell S1 X=2 then rep S1 -> S3 "tell S1 more"
outcome Terms never fall
\`\`\`
`;

it('reads a lesson in old spellings, and keeps its hash and the ids of its stops', async () => {
  const parsed = await restoreLessonFile(OLD_LESSON);
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  const { lesson } = parsed;
  expect(checkLesson(lesson, (await protocolCalled('raft'))!, undefined).problems).toEqual([]);
  // As 1.3.0 derives them.
  expect([lesson.script, lesson.steps[0]!.stops]).toEqual(['s0kp2', ['elect-s1', 'tell-s1', 'rep-s1']]);
  expect(lesson.steps[0]!.show).toEqual(['network', 'algorithm', 'quorum-progress']);
  for (const text of ['show=stage', 'tell S1 more']) expect(JSON.stringify(lesson)).toContain(text);
  expect((await readLesson(OLD_LESSON)).ok).toBe(false);
});

it('accepts the earlier names of panels', async () => {
  const parsed = await restoreLessonFile(
    '## One {show=stage,slots,progress,heard,scope,rules,score focus=places}\n\nText.\n',
  );
  expect(parsed.ok && parsed.lesson.steps[0]).toMatchObject({
    show: ['network', 'certificates', 'quorum-progress', 'received', 'signal', 'algorithm', 'space-time'],
    focus: 'certificates',
  });
});
