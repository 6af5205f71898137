/** Which of a lesson's marks outlast a what-if that changes nothing. */
import { expect, it } from 'vitest';
import { languageOf } from '../../course/lesson/language/script.ts';
import { type Action, partitionLinks } from '../../engine/action.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { act, forkRun, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { messagesUpTo } from '../../simulator/timeline/messages.ts';
import { emptySubject, type Subject } from '../../simulator/timeline/subject.ts';
import { NO_MARKS } from '../../views/shared/subject/marks.ts';
import { withKeptPicture } from './kept-picture.ts';

const IDS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const script = startRun(
  raft,
  setupOf(raft, { nodes: { server: 5 }, network: { latencyMin: 10, latencyMax: 10 } }),
);
for (const text of [
  'elect S1',
  'wait 25ms',
  'write X=1 to S1',
  'delay AppendEntries S1->S3 by 100ms',
  'S2 receives AppendEntries from S1',
]) {
  const line = languageOf(raft).action(text, { nodes: IDS });
  if (!line.ok) throw new Error(line.message);
  line.play(script, 0);
}
const { index: start } = latest(script);
const sentTo = (node: string) =>
  messagesUpTo(script.branch, start).findLast(({ message }) => message.to === node)!;
const lesson: Subject = {
  ...emptySubject(start),
  isNamed: true,
  messages: [
    { ...sentTo('S2'), label: 'arrived' },
    { ...sentTo('S3'), label: 'will arrive' },
  ],
  nodes: [
    { node: 'S3', label: 'lacks it' },
    { node: 'S4', label: 'behind S2' },
  ],
  entries: [{ node: 'S1', indexes: [1], label: 'on 2 of 5' }],
};

interface WhatIf {
  readonly evidence?: Partial<Subject>;
  readonly isSequence?: boolean;
  /** The moment at which the reader acts. */
  readonly from?: number;
}

function pictureAfter(action: Action, { evidence, isSequence = false, from = start }: WhatIf = {}) {
  const run = forkRun(script, from, 1);
  act(run, action);
  const marks = { ...NO_MARKS, subject: { ...emptySubject(latest(run).index), ...evidence } };
  const origin = { branch: script.branch, index: from, marks: { ...NO_MARKS, subject: lesson } };
  const { nodes, entries, messages } = withKeptPicture(run, marks, origin, isSequence).subject!;
  return {
    labels: [...nodes, ...entries].flatMap(({ label }) => label ?? []),
    outlined: entries.map(({ node }) => node),
    arrows: messages.map(({ message, label = 'unlabeled' }) => `${message.to} ${label}`),
  };
}

const crash = (node: string): Action => ({ kind: 'crash', node });
const isolate = (node: string): Action => ({
  kind: 'cut',
  links: partitionLinks([[node], IDS.filter((id) => id !== node)]),
});

it.each([crash('S5'), isolate('S5')])('keeps everything after a $kind elsewhere', (action) => {
  expect(pictureAfter(action)).toEqual({
    labels: ['lacks it', 'behind S2', 'on 2 of 5'],
    outlined: ['S1'],
    arrows: ['S2 arrived', 'S3 will arrive'],
  });
});

it.each<Action>([crash('S3'), isolate('S3'), { kind: 'pause', node: 'S3' }])(
  'drops the words for a node and for a message on its way there after its $kind',
  (action) => {
    expect(pictureAfter(action)).toMatchObject({
      labels: ['behind S2', 'on 2 of 5'],
      arrows: ['S2 arrived', 'S3 unlabeled'],
    });
  },
);

it('drops a label that names a changed node', () => {
  expect(pictureAfter(crash('S2')).labels).toEqual(['lacks it', 'on 2 of 5']);
});

it('keeps the arrows of a round to a node that has since crashed only in a sequence diagram', () => {
  expect([false, true].map((isSequence) => pictureAfter(crash('S2'), { isSequence }).arrows)).toEqual([
    [],
    ['S2 arrived', 'S3 will arrive'],
  ]);
});

it('drops a count once other nodes have moved on, and the arrows after any event', () => {
  const delivery: Action = { kind: 'deliver', message: sentTo('S5').message.id };
  expect(pictureAfter(delivery)).toEqual({ labels: [], outlined: ['S1'], arrows: [] });
});

it('drops the words at both ends of a lost message', () => {
  expect(pictureAfter({ kind: 'drop', message: sentTo('S3').message.id }).labels).toEqual(['behind S2']);
});

it('yields to the labels and arrows of the explanation', () => {
  const evidence = { nodes: [{ node: 'S1', label: 'reaches 4' }], messages: [sentTo('S4')] };
  expect(pictureAfter(crash('S5'), { evidence })).toEqual({
    labels: ['reaches 4', 'lacks it', 'behind S2'],
    outlined: ['S1'],
    arrows: ['S4 unlabeled'],
  });
});

it('does not crowd the picture', () => {
  const evidence = { nodes: ['S2', 'S5'].map((node) => ({ node, label: 'explained' })) };
  expect(pictureAfter(crash('S5'), { evidence }).labels).toEqual(['explained', 'explained', 'lacks it']);
});

it('keeps nothing of a picture that the reader had not reached', () => {
  expect(pictureAfter(crash('S5'), { from: start - 1 })).toEqual({ labels: [], outlined: [], arrows: [] });
});
