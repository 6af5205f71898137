import { expect, it } from 'vitest';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { revisionNotices } from '../../playback/lab/open-run.ts';
import { isCorrected } from './corrections.ts';
import { resolveLink } from './resolve-link.ts';
import { ENGINE_REVISION } from './revision.ts';

it.each([
  ['raft', [true, true, true, false]],
  ['pbft', [true, true, false, false]],
  ['multi-paxos', [true, true, false, false]],
  ['vr', [true, true, false, false]],
  ['tangaroa', [true, false, false, false]],
  ['paxos', [false, false, false, false]],
])('tells which links of %s predate its latest correction', (protocol, expected) => {
  const revisions = [undefined, '2.script.abc', '3', String(ENGINE_REVISION)];
  expect(revisions.map((rev) => isCorrected(protocol, rev))).toEqual(expected);
});

it.each([
  ['X%3Da%20token%202', '4', 1],
  ['X%3Da%20token%202', '5', 0],
  ['X%3Dtoken', '4', 0],
])('tells whether fencing may change the command %s of revision %s', (command, rev, notices) => {
  const link = {
    protocol: 'raft',
    scenario: 'five',
    options: '',
    userActions: `0.0.command.S1.${command}`,
    rev,
  };
  expect(revisionNotices(raft, link)).toHaveLength(notices);
});

it.each([
  ['', '', false],
  ['', '0.0.command.S1.X%3Da%20token%202', true],
  ['=> submit X=a token 2 to S1', '', true],
])('tells the same of a lesson with "%s" and the what-if "%s"', async (action, userActions, hasNotice) => {
  const lesson = {
    ...sampleLesson(`## A\nText.\n=> timeout S1\n=> settle\n${action}\n`),
    id: 'own-a',
    script: 's',
  };
  const link = { lesson: lesson.id, step: 'a', rev: '4.s.abc', isMoment: true, forks: [0], userActions };
  const source = { lesson: () => Promise.resolve(lesson), protocol: () => Promise.resolve(raft) };
  expect((await resolveLink(link, source, true))!.notice?.includes('was corrected') ?? false).toBe(hasNotice);
});
