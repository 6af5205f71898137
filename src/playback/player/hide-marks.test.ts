import { expect, it } from 'vitest';
import { shownViolations } from '../../engine/view-model.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { readLesson } from '../../course/lesson/read.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { completeViewModel } from '../../views/shared/drawing/complete-view-model.ts';
import { propertyItemsOf } from '../../views/panels/properties/display.ts';
import { createLessonPlayer } from './lesson-player.ts';

const text = (hide: string, introduce: string) => `---
hide: [${hide}]
cluster: { nodes: [S1, S2, S3] }
---
## Before

S1 leads, and S2 acknowledges an entry.
=> elect S1
=> settle
=> write X=1 to S1
=> deliver AppendEntries S1->S2

## After {introduce=${introduce}}

The acknowledgment is still in flight.

## Two leaders

S2 and S3 both win term 1.
=> reset
=> switch off SW-VOTE1
=> timeout S1
=> timeout S2
=> settle
`;

async function open(hide: string, introduce: string) {
  const parsed = await readLesson(text(hide, introduce));
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  return createLessonPlayer(parsed.lesson, (await protocolCalled('raft'))!);
}

it('leaves marks out until the step that introduces them', async () => {
  const lessonPlayer = await open('nextIndex, matchIndex, fields', 'nextIndex,fields');
  const seen = async () => {
    const { world } = lessonPlayer.player.moment();
    const viewModel = await completeViewModel(lessonPlayer.player.protocol.viewModel);
    const messages = world.inFlight;
    return {
      pointers: [...new Set(viewModel.pointers(world).map(({ kind }) => kind))],
      labels: messages.map((message) => viewModel.messageDisplay(message, world).label).sort(),
      compares: messages.some((message) => viewModel.comparison!(message, world)),
    };
  };
  expect(await seen()).toEqual({ pointers: [], labels: ['AppendEntries X=1', '✓ OK'], compares: false });
  lessonPlayer.goToStep(1);
  expect(await seen()).toEqual({
    pointers: ['next'],
    labels: ['AppendEntries X=1', '✓ match 1'],
    compares: true,
  });
});

it('leaves out an outcome that names a hidden mark', async () => {
  const outcomes = [];
  for (const hide of ['fields', 'fields, nextIndex']) {
    const lessonPlayer = await open(hide, 'fields');
    lessonPlayer.goToStep(1);
    const { player } = lessonPlayer;
    const { world } = player.moment();
    const viewModel = await completeViewModel(player.protocol.viewModel);
    const reply = world.inFlight.find(({ body }) => body.type === 'AppendEntriesReply')!;
    player.act({ kind: 'deliver', message: reply.id });
    outcomes.push(
      viewModel.comparison!(reply, world, eventAt(player.run().branch, player.moment().index))!.outcome?.text,
    );
  }
  expect(outcomes).toEqual(['nextIndex 1 → 2', undefined]);
});

it('leaves out a property and its violation, by name or id', async () => {
  const lessonPlayer = await open('one vote per term, I2, fields', 'fields');
  lessonPlayer.goToStep(2);
  const { protocol } = lessonPlayer.player;
  const moment = lessonPlayer.player.moment();
  expect(moment.broken.map(({ property }) => property)).toContain('I6');
  expect(shownViolations(protocol.viewModel, moment.broken).map(({ property }) => property)).toEqual(['I1']);
  expect(
    propertyItemsOf(protocol, moment)
      .map(({ id }) => id)
      .slice(0, 5),
  ).toEqual(['I1', 'I3', 'I4', 'I5', 'I16']);
});

it.each([
  ['nextIdx', 'nextIdx', 2, '"nextIdx" is not a mark, a property or a switch'],
  ['nextIndex', 'fields', 13, '"fields" is not hidden here'],
])('reports hide: [%s] with introduce=%s', async (hide, introduce, line, message) => {
  expect(await readLesson(text(hide, introduce))).toMatchObject({ ok: false, problems: [{ line, message }] });
});
