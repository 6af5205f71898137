/** The lessons on quorums, VR and the Byzantine protocols show in their figures what their text says. */
import { describe, expect, it } from 'vitest';
import type { NodeDisplay } from '../../src/engine/view-model.ts';
import { nodeOf } from '../../src/engine/world.ts';
import type { LessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { panels } from '../../src/views/panels/panels.ts';
import { spaceTimeFrame } from '../../src/views/figures/space-time/frame.ts';
import { type SpaceTimeDisplay, spaceTimeDisplay } from '../../src/views/figures/space-time/display.ts';
import {
  type SequenceDisplay,
  sequenceDisplay,
} from '../../src/views/figures/space-time/sequence/display.ts';
import { course, play } from '../release/test-support.ts';
import { lessonCalled } from './lesson-stops.ts';
import { currentStopView } from '../../src/playback/player/stop-view.ts';

/** A player at stop `beat` of `lesson/step`. */
function at(path: string, stopNumber: number): LessonPlayer {
  const [id, step] = path.split('/');
  const lessonPlayer = play(lessonCalled(id!));
  const index = lessonPlayer.playback.stops.findIndex(
    (stop) => lessonPlayer.lesson.steps[stop.step]!.id === step && stop.stopNumber === stopNumber,
  );
  expect(index, path).toBeGreaterThanOrEqual(0);
  lessonPlayer.go(index, false);
  return lessonPlayer;
}

function displayOf({ player }: LessonPlayer, id: string): NodeDisplay {
  const { world } = player.moment();
  return player.protocol.viewModel.nodeDisplay(nodeOf(world, id), world);
}

/** The glyphs of the messages of one type that will arrive. */
function glyphsOf({ player }: LessonPlayer, type: string): readonly string[] {
  const { world } = player.moment();
  return world.inFlight
    .filter(({ body, lost }) => body.type === type && lost === '')
    .map((message) => player.protocol.viewModel.messageDisplay(message, world).glyph);
}

/** The last 50 ms, at the width of a projected diagram. */
function diagramOf({ player }: LessonPlayer): SpaceTimeDisplay {
  const { now, setup } = player.moment().world;
  return spaceTimeDisplay({
    branch: player.run().branch,
    protocol: player.protocol,
    stretch: { from: now - 50, to: now },
    span: 50,
    scale: 5,
    frame: spaceTimeFrame(setup.cluster.ids, 140),
    present: 0,
    isFixed: true,
  });
}

/** The sequence diagram, wide enough for every phase that the tests name. */
const sequenceOf = ({ player }: LessonPlayer): SequenceDisplay =>
  sequenceDisplay({
    protocol: player.protocol,
    branch: player.run().branch,
    index: player.moment().index,
    size: { width: 1800, height: 400 },
  });

/** The titles of its phases in which a message was not lost. */
function phasesOf(lessonPlayer: LessonPlayer): readonly string[] {
  const { bands, arrows } = sequenceOf(lessonPlayer);
  return bands
    .filter(({ columns: [first] }) =>
      arrows.some(({ column, state }) => column === first && state !== 'lost'),
    )
    .map(({ title }) => title);
}

const lessons = [...course.keys()].filter((id) => /^(quorums|vr|pbft|leaderless|tangaroa)-/.test(id));

it('does not refer to a run as being on the left or right', () => {
  const found = lessons.filter((id) => /on the (left|right)\b/i.test(JSON.stringify(course.get(id))));
  expect(found).toEqual([]);
});

it.each([
  ['vr-back-from-nothing/stale-primary', 1, undefined],
  ['vr-back-from-nothing/nonce', 2, undefined],
  ['vr-faster/alone', 1, undefined],
  ['vr-number-twice/ticket', 1, undefined],
  ['vr-faster/lease', 2, undefined],
  ['pbft-answers/faulty-client', 1, 'machine'],
  ['pbft-beside/lies', 1, 'logs'],
  ['pbft-forgetting/away', 2, undefined],
])('keeps the evidence for the question of %s in view on a phone', (path, stopNumber, panel) => {
  const { show, mainPanels } = currentStopView(at(path, stopNumber), { hasOnePicture: true });
  const pinned = panels.find(({ id }) =>
    mainPanels.some((one) => one === id && show.some((shown) => shown === id)),
  );
  expect(pinned?.id).toBe(panel);
});

describe('VR', () => {
  it('does not show an earlier result while asking what a read returns', () => {
    const asking = at('vr-faster/clock', 2);
    expect(asking.currentStop().asks).toBeDefined();
    expect(displayOf(asking, 'C2').result).not.toContain('X=1');
  });

  it('tells the current nonce from that of old responses', () => {
    const lessonPlayer = at('vr-back-from-nothing/nonce', 1);
    expect(displayOf(lessonPlayer, 'S3').tag).toBe('nonce 3');
    expect(glyphsOf(lessonPlayer, 'RecoveryResponse')).toEqual(['reply 2', 'reply 2']);
  });

  it('shows when a replaced replica shuts down', () => {
    const words = [0, 1].map(
      (stopNumber) => displayOf(at('vr-other-members/epoch', stopNumber), 'S1').result,
    );
    expect(words).toEqual(['waits', 'off']);
  });
});

it('writes the entry that a Byzantine Tangaroa leader sends on its messages', () => {
  expect(glyphsOf(at('tangaroa-proofs/signed-requests', 0), 'AppendEntries')).toEqual(['999', '999', '999']);
  expect(glyphsOf(at('tangaroa-broken/else', 0), 'AppendEntries')).toEqual(['X=2', 'X=2']);
});

describe('the sequence diagram', () => {
  it.each([
    ['leaderless-clocks/cost', 0, ['1b', '1c', 'relay', '2av', '2b']],
    ['pbft-cost/everybody', 2, ['request', 'pre-prepare', 'prepare', 'commit', 'reply']],
  ])('names the five rounds of %s', (path, stopNumber, names) => {
    expect(phasesOf(at(path, stopNumber))).toEqual(names);
  });

  it('does not end a phase when one of its messages is altered or dropped', () => {
    const names = phasesOf(at('leaderless-from-paxos/twice', 0));
    expect(names.slice(names.lastIndexOf('1b'), names.lastIndexOf('1b') + 2)).toEqual(['1b', '1c']);
  });

  it.each([
    ['pbft-answers/lies', 1, ['request', 'pre-prepare', 'reply', 'pre-prepare', 'reply']],
    ['leaderless-clocks/two', 1, ['1b', '1c', '2av']],
  ])('shows as lost all messages of the phases that %s skips', (path, stopNumber, names) => {
    expect(phasesOf(at(path, stopNumber))).toEqual(names);
  });

  it.each([
    ['pbft-answers/duplicates', 1, ['commit', 'request', 'reply']],
    ['pbft-new-view/outcome', 0, ['view change', 'new view', 'prepare', 'commit', 'reply']],
    ['pbft-overlap/can', 0, ['pre-prepare', 'prepare', 'commit', 'reply']],
  ])('names the phases again when %s repeats them', (path, stopNumber, names) => {
    expect(phasesOf(at(path, stopNumber)).slice(-names.length)).toEqual(names);
  });

  it('keeps the band of a phase when a Byzantine leader sends the next one early', () => {
    expect(phasesOf(at('leaderless-from-paxos/three', 1)).slice(-4)).toEqual(['1b', '1c', '2av', '2b']);
  });
});

describe('a projected space-time diagram', () => {
  it('names a view once, which leaves room for times', () => {
    const { words } = diagramOf(at('pbft-cost/everybody', 2));
    expect(words.map(({ text }) => text)).toEqual(['view 0', '20 ms', '40 ms']);
  });
});
