import { readFileSync } from 'node:fs';
import { glossary } from 'virtual:glossary';
import { expect, it } from 'vitest';
import { readGlossary } from '../../../tools/course/glossary-file.ts';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import type { Inline } from '../../course/lesson/lesson.ts';
import { parseLesson } from '../../course/lesson/parser/parse.ts';
import { splitAtFirstSentence } from '../../playback/player/stop-cue.ts';
import { meaningsIn } from './glossary.ts';
import { lessonTerms, spansOf } from './lesson-terms.ts';

it('keeps every entry of the file, under an id of its own', () => {
  expect(new Set(glossary.map(({ id }) => id)).size).toBe(
    readFileSync('lessons/glossary.yaml', 'utf8').match(/- term:/g)!.length,
  );
});

it('has exactly one meaning for every term that a lesson marks', () => {
  const unclear: string[] = [];
  for (const { id, protocol, read } of lessonsOnFile())
    JSON.stringify(read(), (_, piece?: Inline) => {
      if (piece?.kind === 'term' && meaningsIn(glossary, piece.term, [protocol]).length !== 1)
        unclear.push(`${id}: ${piece.term}`);
      return piece;
    });
  expect(unclear).toEqual([]);
});

it.each([
  ['prepare', 'paxos', 'phase 1a'],
  ['prepare', 'vr', 'primary sends the backups'],
  ['prepare', 'pbft', 'backup multicasts'],
  ['prepare', 'two-phase-commit', 'vote on a transaction'],
  ['commit', 'raft', 'leader that created it'],
  ['COMMIT', 'pbft', 'The message'],
  ['committed', 'pbft', 'f + 1 correct'],
  ['committed', 'vr', 'PrepareOK'],
  ['view', 'groups', 'membership list'],
  ['views', 'pbft', 'is the primary'],
  ['view change', 'pbft', 'The protocol'],
  ['VIEW-CHANGE', 'pbft', 'The message'],
  ['learners', 'raft', 'does not count'],
  ['learners', 'paxos', 'was chosen'],
  ['majority', 'generals', 'RETREAT'],
  ['majority', 'raft', 'half of the nodes'],
])('gives %j its meaning in %s', (term, protocol, words) => {
  expect(meaningsIn(glossary, term, [protocol]).map(({ means }) => means)).toEqual([
    expect.stringContaining(words),
  ]);
});

it('does not lend one protocol’s meaning to another', () => {
  expect(meaningsIn(glossary, 'prepare', ['my-protocol'])).toEqual([]);
});

it('links marked terms and the first mention of jargon, but not everyday words, links or unknown terms', () => {
  const parsed = parseLesson(
    `---\nid: a\ntitle: A\nprotocol: pbft\n---\n\n## A\n\nIn this state, [a digest](#/) and a view-change rule need quorums to commit. A quorum sends [[PREPARE]] and [[gossip]].\n`,
  );
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  const runs = [...lessonTerms(glossary, parsed.lesson).values()].flat();
  expect(runs.flatMap(({ text, meanings }) => meanings.map(({ id }) => `${text}: ${id}`))).toEqual([
    'PREPARE: prepare.pbft',
    'quorums: quorum',
  ]);
});

it('links jargon on both sides of the break after a stop’s first sentence', () => {
  const parsed = parseLesson(
    `---\nid: a\ntitle: A\nprotocol: pbft\n---\n\n## A\n\nIt needs a quorum. Each signs a digest here.\n`,
  );
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  const terms = lessonTerms(glossary, parsed.lesson);
  expect(
    splitAtFirstSentence([...terms.keys()]).map(([half]) =>
      spansOf(terms, half!)!
        .map(({ text, meanings }) => (meanings.length > 0 ? `[${text}]` : text))
        .join(''),
    ),
  ).toEqual(['It needs a [quorum].', ' Each signs a [digest] here.']);
});

it('locates a mistake in the file', () => {
  expect(() => readGlossary('one:\n  - { term: a, in: [rafd], means: b }', [])).toThrow(/rafd[^]*one\.0\.in/);
});
