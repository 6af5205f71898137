/** Every lesson can be continued in the lab. */
import { expect, it } from 'vitest';
import { latest } from '../../src/simulator/drivers/run.ts';
import { openRun } from '../../src/playback/lab/open-run.ts';
import { writeRecordedRun } from '../../src/playback/lab/recorded-run.ts';
import { readRoute, writeRoute } from '../../src/playback/links/route.ts';
import type { Player } from '../../src/playback/player/player.ts';
import { course, play } from '../release/test-support.ts';

function opened({ protocol }: Player, recorded: string) {
  const link = { page: 'lab', protocol: protocol.id, scenario: '', userActions: '' } as const;
  const route = readRoute(writeRoute({ ...link, options: `lab.run:${recorded}` }));
  if (route.page !== 'lab') throw new Error('the link does not lead to the lab');
  return openRun(protocol, route);
}

it.each([...course.keys()])('%s continues from its last state', (id) => {
  const { player, beside } = play(course.get(id)!);
  for (const one of beside ? [player, beside] : [player]) {
    const end = latest(one.run());
    const { run, warnings } = opened(one, writeRecordedRun(one.run().branch, end.index));
    expect(warnings).toEqual([]);
    expect(run.branch.moments[end.index]!.world).toEqual(end.world);
    expect(run.branch.moments[end.index]!.broken).toEqual(end.broken);
    expect(latest(run).world.held).toBe(end.world.held && one.protocol.scenarios[0]!.held === true);
  }
});

it('explains a link that was cut off, and opens the lab anyway', () => {
  const { player } = play(course.get('five-servers')!);
  const recorded = writeRecordedRun(player.run().branch, 100);
  for (const damaged of [recorded.slice(0, -20), '', '!', btoa('{}')])
    expect(opened(player, damaged).warnings).toEqual([expect.stringContaining('copy the whole link again')]);
});
