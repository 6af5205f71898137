/** An item's text without its questions, which have a form of their own. */
import { useMemo, useState } from 'react';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { type DividedText, divideText, joinText } from '../../../../course/lecture/question-edits.ts';

/** Returns the parts, and a function that gives the item's text after a change to them. */
export function useDividedText({
  kind,
  text,
}: LectureItem): readonly [DividedText, (change: Partial<DividedText>) => string] {
  // Dividing the text again could close a fence or take out a block, which must not happen under the cursor.
  const [typed, setTyped] = useState<{ readonly text: string; readonly parts: DividedText }>();
  const divided = useMemo(() => divideText({ kind, text }), [kind, text]);
  const parts = typed?.text === text ? typed.parts : divided;
  function textWith(change: Partial<DividedText>): string {
    const changed = { ...parts, ...change };
    const joined = joinText(changed);
    setTyped({ text: joined, parts: changed });
    return joined;
  }
  return [parts, textWith];
}
