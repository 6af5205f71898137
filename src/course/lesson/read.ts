/** Reads and checks the text of a lesson with the protocols that it names. Shared by the editor and the command line. */
import type { Protocol } from '../../engine/protocol.ts';
import { protocolCalled, protocols } from '../../protocols/index.ts';
import { parseAsReleased } from '../../stored/lessons/earlier-reading.ts';
import type { Lesson } from './lesson.ts';
import { onBudget, withinBudget } from './limits.ts';
import type { ParseOptions } from './parser/frontmatter.ts';
import { type Parsed, parseLesson, protocolsNamedIn } from './parser/parse.ts';
import { type CheckedPlayback, checkClaims } from './checks/check-claims.ts';
import { checkFigures } from './checks/check-figures.ts';
import { checkTask } from './checks/check-task.ts';
import { checkChallenges } from './checks/check-challenges.ts';

interface ReadOptions extends Pick<ParseOptions, 'teaches' | 'keepsSource'> {
  /** The lesson is known to be written for this release. */
  readonly isCurrent?: boolean;
}

/** Loads the protocols that a lesson names, and parses it. */
export async function readLesson(text: string, { isCurrent, ...options }: ReadOptions = {}): Promise<Parsed> {
  const known = { protocols: Object.keys(protocols), ...options };
  const loaded = await Promise.all(protocolsNamedIn(text, known).map((id) => protocolCalled(id)));
  const [protocol, beside] = loaded;
  const parse = (markdown: string): Parsed =>
    parseLesson(markdown, { ...known, loaded: loaded.filter((one) => one !== undefined) });
  return isCurrent || !protocol
    ? parse(text)
    : parseAsReleased(text, parse, (lesson) => checkLesson(lesson, protocol, beside).problems);
}

/** Runs a lesson within the limit on events, and checks its claims, figures, challenges and task. */
export function checkLesson(
  lesson: Lesson,
  protocol: Protocol,
  beside: Protocol | undefined,
): CheckedPlayback {
  return withinBudget(() => {
    const playback = checkClaims(lesson, onBudget(protocol), beside && onBudget(beside));
    return playback.problems.length > 0
      ? playback
      : {
          ...playback,
          problems: [
            ...checkFigures(lesson, onBudget(protocol), playback),
            ...checkChallenges(lesson, onBudget(protocol), playback),
            ...checkTask(lesson, onBudget(protocol), playback),
          ],
        };
  });
}
