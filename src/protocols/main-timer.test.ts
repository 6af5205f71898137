/** Released lessons rely on `timeout` firing the timer that is drawn around a node. */
import { expect, it } from 'vitest';
import { labWhatIf } from '../../tools/testing/random-faults.ts';
import { advance } from '../simulator/drivers/run.ts';
import { allProtocols } from './index.ts';

const generic = Object.values(await allProtocols()).filter(({ verbs }) =>
  verbs.every(({ pattern }) => pattern !== 'timeout {node}'),
);

it.each(generic)('the main timer of $id is the drawn one', (protocol) => {
  const { run, workload } = labWhatIf(protocol, 0);
  advance(run, Infinity, 100, workload);
  const worlds = run.branch.moments.flatMap(({ world }) => [false, true].map((held) => ({ ...world, held })));
  const differences = worlds.flatMap((world) =>
    world.nodes.flatMap((node) => {
      const [first = ''] = Object.keys(node.timers);
      const drawn = protocol.viewModel.nodeDisplay(node, world).timer ?? first;
      const fired = protocol.mainTimer?.(world, node) ?? first;
      return drawn in node.timers && fired !== drawn ? `${fired} instead of ${drawn}` : [];
    }),
  );
  expect([...new Set(differences)]).toEqual([]);
});
