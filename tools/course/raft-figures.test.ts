/** The figures of the Raft lessons show the evidence for what the text says, and the text explains what they show. */
import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../src/engine/world.ts';
import { logs } from '../../src/views/panels/panels.ts';
import { quorumsAt } from '../../src/views/shared/subject/quorums-at.ts';
import { course, play } from '../release/test-support.ts';
import { readStops } from './lesson-stops.ts';
import { currentStopView, wordsOf } from '../../src/playback/player/stop-view.ts';

const lessons = [...course.keys()].filter((id) => id.startsWith('raft-'));

/** Each stop of `lesson/step`, or of a whole lesson, in each of its runs. */
function stops(path: string) {
  return readStops(path, (lessonPlayer, step, stop) => {
    const runs = (
      lessonPlayer.beside ? [lessonPlayer.player, lessonPlayer.beside] : [lessonPlayer.player]
    ).map((player) => {
      const { protocol } = player;
      const moment = player.moment();
      const { world } = moment;
      return {
        protocol,
        moment,
        tag: (node: string) => protocol.viewModel.nodeDisplay(nodeOf(world, node), world).tag,
        quorums: quorumsAt(protocol.viewModel, player.run().branch, moment.index),
        log: (node: string) => protocol.viewModel.log(nodeOf(world, node))!,
      };
    });
    return {
      stop,
      step,
      runs,
      view: currentStopView(lessonPlayer),
      text: step.blocks.map(wordsOf).join(' '),
    };
  });
}

describe.each(lessons)('%s', (lesson) => {
  // The projector has no legend.
  it.each([
    ['commitIndex', 'bookmark'],
    ['nextIndex', 'arrow'],
    ['matchIndex', 'blue bar'],
  ])('names the mark for %s when it first uses it beside the logs', (variable, mark) => {
    let read = '';
    for (const { step, view, text } of stops(lesson)) {
      read += text;
      if ((view.focus === 'logs' || step.show.includes('logs')) && text.includes(variable))
        expect(read.includes(mark), step.id).toBe(true);
    }
  });
});

it('shows the vote that a restart keeps or erases', () => {
  const tags = stops('raft-why-every-rule/diary').map(({ runs }) => runs.map(({ tag }) => tag('S1')));
  expect(tags).toEqual([
    ['voted S1', 'no vote'],
    ['voted S1', 'no vote'],
    ['voted S1', 'voted S2'],
  ]);
});

it('shows a lease from the step that introduces it', () => {
  const leased = stops('raft-reading').filter(({ runs }) =>
    ['S1', 'S2'].some((id) => runs[0]!.tag(id) === 'lease'),
  );
  expect([...new Set(leased.map(({ step }) => step.id))]).toEqual(['lease', 'clock', 'price']);
  expect(stops('raft-reading/clock').map(({ runs }) => runs[0]!.tag('S1'))).not.toContain(undefined);
});

it.each([
  ['raft-log-repair/short', 'S4', 4],
  ['raft-six-followers/short', 'S3', 4],
  ['raft-six-followers/both', 'S6', 7],
  ['raft-six-followers/wrong', 'S7', 11],
  ['raft-six-followers/new', 'S5', 12],
  ['raft-six-followers/skip', 'S7', 11],
  ['raft-best-leader/best', 'S2', 7],
  ['raft-snapshots/quarrel', 'S3', 5],
])('%s explains its answer before the log of %s is repaired', (path, node, last) => {
  const answered = stops(path).filter(({ stop }) => stop.answers.length > 0);
  expect(answered.map(({ runs }) => runs[0]!.log(node).last)).toEqual([last]);
});

it.each(['log', 'search'])('marks the unsafe election in raft-why-every-rule/%s', (step) => {
  const elections = stops(`raft-why-every-rule/${step}`)
    .flatMap(({ runs }) => runs[1]!.quorums)
    .filter(({ says }) => says.includes('S3 leads'));
  expect(elections).toMatchObject([{ tone: 'bad' }]);
});

it.each(lessons)('%s marks no decision as unsafe while every rule is on', (lesson) => {
  const lessonPlayer = play(course.get(lesson)!);
  lessonPlayer.go(lessonPlayer.playback.stops.length - 1, false);
  const { branch } = lessonPlayer.player.run();
  const marked = branch.moments
    // Writing to disk before replying is one of Raft's rules, although it is not a switch.
    .filter(({ world }) => world.off.length === 0 && world.nodes.every(({ faults }) => !faults?.synced))
    .flatMap(({ index }) => quorumsAt(lessonPlayer.player.protocol.viewModel, branch, index));
  expect(marked.length).toBeGreaterThan(0);
  expect(marked.filter(({ tone }) => tone === 'bad')).toEqual([]);
});

it.each(['raft-why-every-rule.released/before'])('%s pins the logs that its text points to', (path) => {
  const { view } = stops(path).find((stop) => stop.stop.asks !== undefined)!;
  expect(view.mainPanels).toContain(logs.id);
});

it('keeps the picture that the author has illustrated, whatever the question’s words', () => {
  expect(stops('five-servers/two').flatMap(({ view }) => view.mainPanels)).toEqual([]);
});

it('pins the network when CheckQuorum makes the leader step down', () => {
  const { view } = stops('raft-partial-partition/check-quorum').at(-1)!;
  expect(view.mainPanels).not.toContain(logs.id);
});
