import { expect, it } from 'vitest';
import { diceOf } from '../../../../tools/testing/dice.ts';
import { linkedWhatIf } from '../../../../tools/testing/what-ifs.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { act, advance, latest, tick } from '../../../simulator/drivers/run.ts';
import { workloadOf } from '../../lab/workload.ts';
import { openScenario } from '../../player/scenario.ts';
import { explainPresent } from './present.ts';

const PAXOS =
  'paxos/three?seed=9&do=0.0.command.P1.cat~1.0.deliver.P1%3EA1%230~2.0.deliver.P1%3EA2%230~3.0.deliver.A1%3EP1%230~4.0.deliver.A2%3EP1%230~5.0.deliver.P1%3EA1%231~6.0.command.P2.dog~7.0.deliver.P2%3EA2%230~8.0.deliver.P2%3EA3%230~9.0.deliver.A2%3EP2%230~10.0.deliver.A3%3EP2%230~11.0.deliver.P1%3EA2%231~12.0.deliver.P2%3EA2%231&at=13&mode=paused&rev=6';

it.each([
  [
    'S3 stores entry 1',
    'S3 appends entry 1 (X=1).',
    'raft/two-clients?seed=42&do=0.0.fire.S1.election~1.0.deliver.S1%3ES2%230~2.0.deliver.S1%3ES3%230~3.0.deliver.S2%3ES1%230~4.0.deliver.S3%3ES1%230~5.0.command.S1.X%3D1~6.0.deliver.S1%3ES2%232~7.0.crash.S1~8.0.fire.S5.election~9.0.fire.S5.election~10.0.deliver.S5%3ES3%231~11.0.deliver.S5%3ES4%231~12.0.deliver.S3%3ES5%230~13.0.deliver.S4%3ES5%230~14.0.command.S5.X%3D2~15.0.crash.S5~16.0.restart.S1~17.0.fire.S1.election~18.0.fire.S1.election~19.0.deliver.S1%3ES2%234~20.0.deliver.S1%3ES3%234~21.0.deliver.S2%3ES1%232~22.0.deliver.S3%3ES1%231~23.0.deliver.S1%3ES3%235~24.0.deliver.S3%3ES1%232~25.0.deliver.S1%3ES3%236&at=26&mode=paused&rev=6',
  ],
  ['A2 accepts P2’s Accept', 'A2 accepts dog @ 2.', PAXOS],
  ['A2 answers P2’s Prepare with Promise', 'A2 promises', PAXOS.replace(/~8\.0.*?&at=13/, '&at=8')],
])('a delivery after a rejection reads “%s”', (title, reason, link) => {
  const { run, from, start } = linkedWhatIf(link);
  const { headline, reasons, isLaterEvent } = explainPresent(run, from, start);
  expect([headline, isLaterEvent]).toEqual([title, undefined]);
  expect(reasons[0]).toContain(reason);
});

it('a later event does not pass for the delivery’s doing', () => {
  const { run, start } = linkedWhatIf(PAXOS);
  advance(run, Infinity, 20);
  expect(explainPresent(run, latest(run).index, start).isLaterEvent).toBe(true);
});

it.each(Object.values(await allProtocols()))(
  'each delivery by hand is explained by its own step in $id',
  (protocol) => {
    const { run, start } = openScenario(protocol, protocol.scenarios[0]!);
    const [below, workload] = [diceOf(1, protocol.id), workloadOf(protocol)];
    act(run, { kind: 'hold', held: false });
    expect.hasAssertions();
    for (let steps = 0; steps < 40; steps++) {
      const waiting = latest(run).world.inFlight.filter(({ lost }) => lost === '');
      if (waiting.length === 0) tick(run, Infinity, workload);
      else {
        const { index } = act(run, { kind: 'deliver', message: waiting[below(waiting.length)]!.id });
        const { claims, headline } = explainPresent(run, index, start);
        expect(new Set(claims.map(({ context }) => context.index)), headline).toEqual(new Set([index]));
      }
    }
  },
);
