import { createHash } from 'node:crypto';
import { lessons } from 'virtual:lessons';
import { beforeAll, describe, expect, it } from 'vitest';
import { powerSet, solvers } from '../../../../tools/testing/practice-solvers.ts';
import { playLesson } from '../../../course/lesson/playback/playback.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { type KindId, kindIds, problemKinds } from '../../../course/lesson/course/problem-kinds.ts';
import { type GeneratedProblem, generateProblem } from './generate.ts';
import { answerText, grade } from './grade.ts';
import { range } from './lists.ts';

const protocols = await allProtocols();

describe.each(kindIds)('the first problems of %s', (kind) => void testProblems(kind, 8));

describe.each(kindIds)('200 problems of %s', { tags: 'slow' }, (kind) =>
  testVariety(kind, testProblems(kind, 200)),
);

/** Tests what must hold of each problem. Returns the problems, which exist once the tests run. */
function testProblems(kind: KindId, count: number): readonly GeneratedProblem[] {
  const protocol = protocols[problemKinds[kind].protocol]!;
  const problems: GeneratedProblem[] = [];
  beforeAll(() => {
    problems.push(...range(1, count).map((seed) => generateProblem(kind, seed, protocol)));
  }, 600_000);

  it('accept the answers of an independent solver, and no others', () => {
    for (const { title, statement, table, parts } of problems) {
      const solved = solvers[kind]!({
        ...table,
        text: [statement, ...parts.map(({ prompt }) => prompt)].join(' '),
      });
      expect(solved).toHaveLength(parts.length);
      for (const [i, part] of parts.entries()) {
        const correct = solved[i]!.map((answer) => answer.join(' ') || 'none');
        expect(correct, title).toContain(answerText(part));
        const candidates =
          part.shape === 'set'
            ? powerSet(part.items!)
            : [...solved[i]!, part.answer.toReversed(), ...problems.map((other) => other.parts[i]!.answer)];
        const accepted = candidates
          .map((answer) => answer.join(' ') || 'none')
          .filter((text) => grade(part, text).result === 'correct');
        expect(new Set(accepted), title).toEqual(new Set(correct));
      }
    }
  });

  it('have solutions that play, and that violate a property only where the problem says so', () => {
    for (const { title, statement, solution, parts } of problems) {
      const played = playLesson(solution, protocol);
      expect(played.problems, title).toEqual([]);
      expect(
        played.stops.some(({ from, to }) => to > from),
        title,
      ).toBe(true);
      const isFaulty =
        kind === 'linearizability' ? parts[0]!.answer.length === 0 : statement.includes('are traitors');
      expect(played.branch.moments.at(-1)!.broken.length > 0, title).toBe(isFaulty);
      expect(JSON.stringify([statement, solution, parts])).not.toMatch(/undefined|NaN|Infinity/);
    }
  });

  return problems;
}

function testVariety(kind: KindId, problems: readonly GeneratedProblem[]) {
  it('say something different about different mistakes', () => {
    for (const i of problems[0]!.parts.keys()) {
      const mistakes = problems.slice(0, 60).flatMap(({ parts }) => {
        const part = parts[i]!;
        const others = problems.slice(0, 30).map((other) => other.parts[i]!.answer);
        return (
          part.shape === 'set' ? powerSet(part.items!) : [...others, [], ['0'], ['99'], part.answer.slice(1)]
        )
          .map((answer) => grade(part, answer.join(' ') || 'none'))
          .flatMap(({ result, message }) => (result === 'incorrect' ? [message.replace(part.hint, '')] : []));
      });
      expect(mistakes.filter((text) => /undefined|NaN|Infinity|-\d|^\s*$/.test(text))).toEqual([]);
      expect(new Set(mistakes.map((text) => text.replace(/[A-Z]?\d+/g, ''))).size).toBeGreaterThan(1);
    }
  });

  it('are varied enough that one answer solves at most a fifth of them', () => {
    const answers = problems.map(({ parts }) => parts.map(answerText).join());
    expect(
      Math.max(...answers.map((one) => answers.filter((other) => other === one).length)),
    ).toBeLessThanOrEqual(40);
  });

  // Links, printed keys and stored answers name a problem only by its number.
  it('do not change between versions', () => {
    const data = problems.map(({ table, parts }) => [table.rows, parts.map(answerText)]);
    expect(createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 16)).toMatchSnapshot();
  });

  it('refer to a lesson that exists', () => {
    expect(lessons).toHaveProperty(problemKinds[kind].lesson);
  });
}
