import { expect, it } from 'vitest';
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { lessonHighlighting } from './lesson-language.ts';

function tokensIn(...lines: readonly string[]): readonly string[] {
  const doc = lines.join('\n');
  const cursor = ensureSyntaxTree(
    EditorState.create({ doc, extensions: lessonHighlighting }),
    doc.length,
    60_000,
  )!.cursor();
  const tokens: string[] = [];
  while (cursor.next())
    if (cursor.name !== 'processingInstruction')
      tokens.push(`${cursor.name} ${doc.slice(cursor.from, cursor.to).trim()}`);
  return tokens;
}
it('highlights keys only in the front matter, and Markdown after it', () => {
  expect(tokensIn('---', 'seed: 3', '# note', '---', '## Step {#a}', 'Text: **bold** and `code`')).toEqual([
    'propertyName seed',
    'number 3',
    'comment # note',
    'heading ## Step',
    'meta {#a}',
    'strong **bold**',
    'monospace `code`',
  ]);
});

it('highlights each block in its own language, up to its closing fence', () => {
  expect(
    tokensIn(
      '',
      '~~~do',
      'delay S1 by 5ms # why',
      '~~~',
      '~~~predict',
      '- [x] S1 # not := S1 is up',
      'Why: so',
      '~~~',
      'crash S1',
    ),
  ).toEqual([
    'keyword delay',
    'variableName S1',
    'number 5ms',
    'comment # why',
    'strong - [x]',
    'string := S1 is up',
    'keyword Why:',
  ]);
});
