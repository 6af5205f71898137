import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { allProtocols } from '../../../protocols/index.ts';
import type { Lesson } from '../lesson.ts';
import { parseLesson } from '../parser/parse.ts';
import { checkClaims } from '../checks/check-claims.ts';
import { variantOf } from './variant.ts';

const protocols = await allProtocols();

function read(path: string): Lesson {
  const parsed = parseLesson(readFileSync(`lessons/${path}.md`, 'utf8'));
  if (!parsed.ok) throw new Error(path);
  return parsed.lesson;
}

it.each([
  ['raft/one-leader', 'S3'],
  ['paxos/four-phases', 'A1'],
  ['start/five-servers', 'S4'],
  ['raft/clients', 'S2'],
])('%s has variants in which the same run has other names', (path, somebody) => {
  const lesson = read(path);
  const protocol = protocols[lesson.protocol]!;
  const questions = (one: Lesson) =>
    JSON.stringify(one.steps.flatMap(({ blocks }) => blocks.filter(({ kind }) => kind === 'predict')));
  const tellings = [1, 2, 3, 4].map((seed) => variantOf(lesson, protocol, seed));
  const runOf = (one: Lesson) => {
    const { problems, branch } = checkClaims(one, protocol);
    expect(problems).toEqual([]);
    return branch.moments.map(({ world }) => [
      world.now,
      world.inFlight.length,
      world.nodes.map((node) => protocol.facts.node(node, world).role),
    ]);
  };
  const original = runOf(lesson);
  for (const told of tellings) expect(runOf(told)).toEqual(original);
  expect(questions(lesson)).toContain(somebody);
  expect(new Set(tellings.map(questions)).size).toBeGreaterThan(1);
});
