import { expect, it } from 'vitest';
import { parley } from '../../../tools/testing/command-line.ts';
import { latest } from '../../simulator/drivers/run.ts';
import { openLabMoment } from '../../stored/links/lab-moment.ts';
import { protocolCalled } from '../../protocols/index.ts';

/** The bounds end these searches, long before their time limit. */
const explore = (flags: string) =>
  parley(...`explore raft --search exhaustive --seconds 600 ${flags}`.split(' '));

it('prints the shortest counterexample, with a link that replays it', async () => {
  const { code, out } = await explore(
    '--nodes 3 --off SW-VOTE1 --seek I1 --epoch 1 --requests 0 --crashes 0',
  );
  expect(code).toBe(3);
  expect(out).toMatch(/without SW-VOTE1[^]*I1 is violated after 6 steps, and by no shorter run/);
  const { run } = await openLabMoment(/to watch it: (.*)/.exec(out)![1]!, protocolCalled);
  expect(latest(run).broken.map(({ property }) => property)).toContain('I1');
});

it('says what it did not check when it finds nothing', async () => {
  const { code, out } = await explore('--nodes 3 --depth 2');
  expect(code).toBe(0);
  expect(out).toMatch(
    /found nothing: every state within the bounds[^]*progress was not checked[^]*warning: No request/,
  );
});

it('reads a list of options that has spaces', async () => {
  const { out } = await parley(
    ...'explore raft --search exhaustive --json --nodes 2 --depth 1 --options'.split(' '),
    'preVote: true, checkQuorum:true',
  );
  expect(out).toContain('preVote:true,checkQuorum:true');
});

it('repeats its settings in JSON', async () => {
  const { out, errors } = await explore(
    '--json --nodes 2 --depth 1 --adminCommands 2 --seed 9 --options preVote:true',
  );
  const result = JSON.parse(out) as { settings: { start: { options: string } } };
  expect(result).toMatchObject({
    ending: 'exhausted',
    settings: {
      seed: 9,
      elsewhere: false,
      search: 'breadth',
      bounds: { depth: 1, adminCommands: 2 },
    },
  });
  expect(result.settings.start.options).toMatch(/server:2.*preVote:true/);
  expect(errors).toBe('');
});
