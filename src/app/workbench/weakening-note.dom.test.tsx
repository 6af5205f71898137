// @vitest-environment dom
import { expect, it, onTestFinished } from 'vitest';
import { show, texts, withCleanPage } from '../../../tools/testing/dom.ts';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { latest } from '../../simulator/drivers/run.ts';
import { parseLesson } from '../../course/lesson/parser/parse.ts';
import { createLessonPlayer, type LessonPlayer } from '../../playback/player/lesson-player.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { NO_MARKS } from '../../views/shared/subject/marks.ts';
import { weakeningNote } from '../../views/shared/labels/weakening-note.ts';
import { readTrace, writeTrace } from '../../features/teach/class/logic/trace.ts';
import { loadWithFigure } from '../course/loaded-lesson.ts';
import { Figure } from './Figure.tsx';
import { liveStopView } from '../stop/live-stop-view.ts';

withCleanPage();

const source = (head: string, body = ''): string => `---\n${head}\n---\n\n## Step\n\nText.\n${body}`;
const figure = (lines: string, attributes = ''): string => `\n\`\`\`figure ${attributes}\n${lines}\n\`\`\`\n`;

async function open(head: string, body: string): Promise<LessonPlayer> {
  const lesson = sampleLesson(source(head, body));
  const lessonPlayer = createLessonPlayer(lesson, (await loadWithFigure(lesson.protocol))!);
  onTestFinished(() => lessonPlayer.player.close());
  lessonPlayer.go(0);
  return lessonPlayer;
}

const LABELS = 'weakened: { SW-VOTE1: Many votes, SW-VOTE1 SW-UPTODATE: Careless voters }';
const OFF = '=> switch off SW-VOTE1\n';
const QUESTION = '\n```predict\nWhich?\n- [ ] This.\n- [ ] That.\nWhy: Either.\n```';
const paxos = (phase1: number): string =>
  `protocol: paxos\ncluster: { nodes: [P1, A1, A2, A3], options: { quorums: flexible, phase1: ${phase1}, phase2: 1 } }`;
const pbft = (nodes: string): string =>
  `protocol: pbft\ncluster: { nodes: [${nodes}, C1], options: { enough: 3f } }`;

it.each([
  ['the real protocol', LABELS, '', []],
  ['a rule without a label', 'id: a', OFF, ['Weakened protocol: A server can vote more than once per term.']],
  ...['raft SW-QUORUM', 'multi-paxos PSW-MAJ'].flatMap((pair): [string, string, string, string[]][] => {
    const [protocol, rule] = pair.split(' ');
    const head = (nodes: string): string => `protocol: ${protocol}\ncluster: { nodes: [${nodes}] }`;
    const [off, says] = [`=> switch off ${rule}\n`, 'Half of the servers count as a quorum.'];
    const why = 'Half of 3 rounds up to a majority. Try an even number of servers.';
    return [
      [`half of three in ${protocol}`, head('S1, S2, S3'), off, [`No effect: ${says} ${why}`]],
      [`half of four in ${protocol}`, head('S1, S2, S3, S4'), off, [`Weakened protocol: ${says}`]],
    ];
  }),
  ['a hidden rule', 'hide: [SW-VOTE1]', OFF, ['Weakened protocol']],
  ['an open question', 'id: a', OFF + figure('S1') + QUESTION, ['Weakened protocol']],
  ['one node', LABELS, '=> switch off SW-VOTE1 at S2', ['Many votes at S2']],
  ['two rules with one label', LABELS, `${OFF}=> switch off SW-UPTODATE`, ['Careless voters']],
  [
    'a further rule',
    LABELS,
    `${OFF}=> switch off SW-UPTODATE at S1`,
    ['Many votes · Weakened protocol at S1: Voters do not compare logs.'],
  ],
  ['a sequence diagram', LABELS, OFF + figure('S1', 'focus=sequence'), ['Many votes']],
  ['the logs', LABELS, OFF + figure('S1', 'focus=logs'), ['Many votes']],
  ['supposed logs', LABELS, OFF + figure('| a | b |\n| c | [1] d |'), []],
  ['the run beside a table of words', LABELS, OFF + figure('| a | b |\n| c | d |'), ['Many votes']],
  ['quorums', LABELS, OFF + figure('any 2 of 3'), []],
  [
    'one of two simulated runs',
    LABELS,
    OFF + figure('run elect S1 "Before"\nrun elect S1 "After"\nstart switch on SW-VOTE1'),
    ['Many votes (Before)'],
  ],
  [
    'disjoint quorums',
    paxos(2),
    '',
    ['Weakened protocol: The quorums of the two phases need not intersect.'],
  ],
  ['safe flexible quorums', paxos(3), '', []],
  ['3f replicas', pbft('S1, S2, S3'), '', ['Weakened protocol: There are only 3f replicas for f faults.']],
  ['an option without effect', pbft('S1, S2, S3, S4'), '', []],
])('draws the right note for %s', async (_, head, body, notes) => {
  const lessonPlayer = await open(head, body);
  await show(<Figure view={liveStopView(lessonPlayer)} isPresented />);
  expect(texts('[aria-live] .figure-weakened')).toEqual(notes);
});

it('sends a phone the label that applies, and no other', async () => {
  const { player } = await open(LABELS, OFF);
  const run = await readTrace(writeTrace(player.run(), player.moment().index), protocolCalled);
  expect(weakeningNote(run.protocol, latest(run).world, NO_MARKS)).toBe('Many votes');
  expect(run.protocol.weakeningLabels).toHaveLength(1);
});

it.each([
  ['SW-VOTE: Text', /"SW-VOTE" is neither a switch/],
  ['noop: Text', /"noop" is neither a switch/],
  ['SW-VOTE1: " "', /label/],
  [`SW-VOTE1: ${'a'.repeat(61)}`, /1 to 60 characters/],
])('refuses the label %s', async (entry, message) => {
  const parsed = parseLesson(source(`weakened: { ${entry} }`), { loaded: [(await protocolCalled('raft'))!] });
  expect(parsed.ok || parsed.problems[0]!.message).toMatch(message);
});
