import { expect, it } from 'vitest';
import { allProtocols, protocols } from '../../../protocols/index.ts';
import { act, advance, latest } from '../../../simulator/drivers/run.ts';
import { nextRequest } from '../../lab/next-request.ts';
import { openRun } from '../../lab/open-run.ts';
import { workloadOf } from '../../lab/workload.ts';
import { outcomeAt } from '../situation.ts';

const all = await allProtocols();

it.each(['raft', 'multi-paxos', 'vr', 'pbft'] as const)(
  'tells what becomes of the user’s own request in %s, not of those that it shifts',
  (protocol) => {
    const { scenario } = protocols[protocol]!;
    const workload = workloadOf(all[protocol]!);
    for (let seed = 1; seed <= 6; seed++) {
      const { run, start } = openRun(all[protocol]!, {
        protocol,
        scenario,
        seed,
        options: '',
        userActions: '',
      });
      advance(run, 500 + 63 * seed, Infinity, workload);
      const request = nextRequest(run, latest(run).world)!;
      act(run, request);
      const { headline } = outcomeAt({ run, start, index: latest(run).index, workload, hidden: [] });
      expect(headline).toContain(request.kind === 'command' && request.command);
    }
  },
);
