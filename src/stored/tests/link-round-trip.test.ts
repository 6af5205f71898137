// @module-tag slow: it replays hundreds of links.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { observe } from '../../../tools/release/observe.ts';
import { course, openLink, play, protocols, routeOf } from '../../../tools/release/test-support.ts';
import { openingPlayer, openRun } from '../../playback/lab/open-run.ts';
import { addressOf } from '../links/open-lesson.ts';
import { pack, packLesson, unpack } from '../../playback/links/short-link.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { atOnce } from '../../simulator/drivers/replay.ts';
import { advance, latest } from '../../simulator/drivers/run.ts';
import { createPlayer, type Player } from '../../playback/player/player.ts';
import { userActionsOf, writeUserActions } from '../../simulator/timeline/user-actions.ts';

const settings = { seed: 1, numRuns: 200 };
const moves = fc.array(
  fc.record({ kind: fc.constantFrom('toggle', 'drop', 'duplicate', 'run', 'rewind'), n: fc.nat(30) }),
  { maxLength: 8 },
);

/** Rewinding and then acting makes a branch of a branch. Nothing rewinds past the moment `start`. */
function tinker(player: Player, start: number, list: readonly { kind: string; n: number }[]) {
  for (const { kind, n } of list) {
    const { world, index } = player.moment();
    const node = world.nodes[n % world.nodes.length]!;
    const message = world.inFlight[n % world.inFlight.length]?.id;
    if (kind === 'toggle') player.act({ kind: node.up ? 'crash' : 'restart', node: node.id });
    if ((kind === 'drop' || kind === 'duplicate') && message !== undefined) player.act({ kind, message });
    if (kind === 'rewind') player.seekIndex(Math.max(start, index - 1));
    if (kind === 'run' && index > start) {
      advance(player.run(), Infinity, n);
      player.seekIndex(latest(player.run()).index);
    }
  }
}

it(
  'a lesson link opens the stop and the what-if that it was made at',
  () =>
    fc.assert(
      fc.asyncProperty(fc.constantFrom(...course.keys()), fc.nat(99), moves, async (id, stop, list) => {
        const lessonPlayer = play(course.get(id)!);
        lessonPlayer.go(stop % lessonPlayer.playback.stops.length);
        tinker(lessonPlayer.player, lessonPlayer.player.moment().index, list);
        const opened = await openLink(pack(addressOf(lessonPlayer)));
        expect(opened.warning).toBeUndefined();
        expect([addressOf(opened.lessonPlayer), observe(opened.lessonPlayer.player)]).toEqual([
          addressOf(lessonPlayer),
          observe(lessonPlayer.player),
        ]);
      }),
      settings,
    ),
  120_000,
);

it('a lab link opens the moment that it was made at', () => {
  fc.assert(
    fc.property(fc.constantFrom(...Object.keys(protocols)), fc.nat(99), moves, (id, n, list) => {
      const protocol = protocols[id]!;
      const place = {
        protocol: id,
        scenario: protocol.scenarios[n % protocol.scenarios.length]!.id,
        options: '',
        userActions: '',
      };
      const { run, start, seed } = openRun(protocol, place);
      const player = createPlayer(run);
      tinker(player, start, list);
      const { world, index } = player.moment();
      const userActions = writeUserActions(world.setup.cluster, userActionsOf(player.run().branch, start));
      const route = routeOf(pack(writeRoute({ page: 'lab', ...place, seed, userActions, at: index })));
      if (route.page !== 'lab') throw new Error('not a lab link');
      const opened = atOnce(openingPlayer(protocol, route));
      expect([opened.warnings, observe(opened.player)]).toEqual([[], observe(player)]);
    }),
    settings,
  );
});

it('a link carries any lesson text unchanged', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'binary', size: 'medium' }), (markdown) => {
      const link = packLesson('#/lesson/own-a/step?stop=b', markdown);
      expect(unpack(link.slice('#/s/'.length))).toEqual({ ok: true, place: 'step?stop=b', markdown });
    }),
    settings,
  );
});
