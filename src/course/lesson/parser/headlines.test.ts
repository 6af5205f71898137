import { expect, it } from 'vitest';
import { plain } from '../lesson.ts';
import { readLesson } from '../read.ts';

const read = (body: string) => readLesson(`---\nprotocol: raft\n---\n\n# Lesson\n\n## Step\n\n${body}\n`);

it('an empty headline repeats the paragraph directly above it', async () => {
  const parsed = await read(
    'Five servers wait.\n\nNobody **leads**. {#wait}\n\n> [!headline]\n\n=> elect S1\n\nS1 has won.\n\n> [!headline] S1 leads.\n\n=> crash S1',
  );
  expect(parsed.ok && parsed.lesson.steps[0]!.headlines!.map(plain)).toEqual(['Nobody leads.', 'S1 leads.']);
});

it.each([
  ['actions', 'Nobody leads.\n=> elect S1'],
  ['a long paragraph', 'Nobody leads. '.repeat(12)],
  ['a list', '- Nobody leads.'],
])('an empty headline below %s is an error', async (_, above) => {
  const parsed = await read(`${above}\n\n> [!headline]`);
  expect(!parsed.ok && parsed.problems.map(({ message, hint }) => `${message}; ${hint}`)).toEqual([
    expect.stringMatching(/^this headline note is empty; .*at most 160 characters$/),
  ]);
});
