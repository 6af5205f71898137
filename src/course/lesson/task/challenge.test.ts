/** What an author is told about a challenge. The sample is the guide's own. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { raft } from '../../../protocols/raft/raft.ts';
import { plainProse } from '../lesson.ts';
import { printedSteps } from '../printed.ts';
import { checkLesson } from '../read.ts';
import { restoreLessonFile } from '../../../stored/lessons/restore-lesson.ts';

const SAMPLE = /^(## Can two[^]*?)\n````/m.exec(readFileSync('docs/write-lesson.md', 'utf8'))![1]!;

async function problemsOf(text: string) {
  const parsed = await restoreLessonFile(text);
  return (parsed.ok ? checkLesson(parsed.lesson, raft, undefined) : parsed).problems.map(
    ({ message, hint }) => `${message}; ${hint}`,
  );
}

it.each([
  ['as it is', SAMPLE],
  ['from Windows', `\uFEFF${SAMPLE.replaceAll('\n', ' \r\n')}`],
  ['from a word processor', SAMPLE.replaceAll('=>', '⇒').replaceAll('->', '→').replaceAll(': ', ':\u00A0')],
  ['with other capitals', SAMPLE.replace('Rule:', 'RULE :').replace('```challenge', '```Challenge')],
  ['with curly quotes', SAMPLE.replace('"role"', '“role”')],
  ['with an instruction that starts like a label', SAMPLE.replace(':= E', 'Compare: who votes?\n:= E')],
  ['without its optional lines', SAMPLE.replace(/^(Hint|Why|Blocked|Result|Harm|Compare|Cure).*\n/gm, '')],
])('accepts the sample %s', async (_, text) => {
  expect(await problemsOf(text)).toEqual([]);
});

it.each([
  ['=> deliver RequestVote S3->S2\n', '', /the solution does not meet this goal/],
  [':= Election Safety is violated', ':= leaders are 0', /already met/],
  [/(:=.*\nHint.*\n)(=>.*\n=>.*\n)/, '$2$1', /delivering all messages is enough/],
  [
    ':= Election Safety is violated',
    ':= S1 is leader and (S3 is leader or S2 rejected S3 because vote)',
    /still wins with the rule on/,
  ],
  ['SW-VOTE1', 'SW-VOTE', /no switch "SW-VOTE"; did you mean "SW-VOTE1"/],
  ['=RequestVoteReply', '=RequestVoteRepy', /no message "RequestVoteRepy"; did you mean/],
  ['S1,S2,S3', 'S1,S2,S3,Q', /"Q" is not a valid node name/],
  ['because vote', 'because log', /no Blocked: claim comes true/],
  ['{node} rejected', '{node} rejcted', /rejected/],
  [/ ; This time.*/, '', /needs a claim and a sentence/],
  [/^Rule.*\n/m, '', /does not state its rule/],
  ['rule=SW-VOTE1 ', '', /names no rule/],
  ['Hint:', 'Then: wiat 5ms\nHint:', /wait/],
  [':election', ':elektion', /no node or timer "elektion"; did you mean "election"/],
  [',deliver', ',deliver,submit:remove', /no node or command "remove"; use one of: S1 S2 S3/],
  [',deliver', ',deliver:S1', /not a move on a node/],
  ['Hint:', 'Forbid: S1 timed out\nHint:', /needs a claim and a sentence/],
  ['Hint:', 'Forbid: S1 timed out ; No.\nHint:', /the solution violates this rule/],
  ['is leader ; two', 'is down ; two', /no Harm: claim holds/],
  ['; two leaders', '; two leaders, both of them in the same term', /more than 32 characters/],
  [/^Cure.*\n/m, '', /add a line that starts with Cure:/],
  ['{leader}', 'leader', /its value in braces/],
  ['{leader}', '{king}', /holds for no value/],
  ['{leader}', '{up}', /the same values/],
  ['S3 "role"', 'S9 "role"', /no node "S9"/],
  ['Cure:', 'Finally: wiat 5ms\nCure:', /wait/],
  ['nodes=', 'flaw=SW-VOTE-DISK nodes=', /nothing breaks this flawed fix/],
  [/\n\nAny two.*/, '', /ends its step/],
])('reports if %s becomes %j', async (right, wrong, message) => {
  expect(await problemsOf(SAMPLE.replace(right, wrong))).toContainEqual(expect.stringMatching(message));
});

it('still shows a block of code that is named challenge', async () => {
  const parsed = await restoreLessonFile(
    '## A\n\nTry:\n\n```challenge\nfind(bug)\n```\n\n> [!headline] Try it.\n',
  );
  expect(parsed.ok && parsed.lesson.steps[0]!.blocks).toMatchObject([
    { prose: [{}, { kind: 'code', code: 'find(bug)' }] },
  ]);
});

it('is printed as the problem, a solution and the rule', async () => {
  const parsed = await restoreLessonFile(SAMPLE);
  const parts = parsed.ok ? printedSteps(parsed.lesson, ['The moves.'])[0]! : [];
  expect(
    parts
      .map((part) =>
        part.kind === 'printed' ? `[${part.isSolution ?? ''}]` : 'prose' in part && plainProse(part.prose),
      )
      .join(' '),
  ).toMatch(/^Suppose.*Challenge: Get two.* \[\] The moves\. +\[true\] .*New rule: A server votes.*Any two/);
});
