/** Random runs of single-decree Paxos, in which proposers compete while messages are lost and nodes crash. */
import type { Action } from '../../src/engine/action.ts';
import { openScenario } from '../../src/playback/player/scenario.ts';
import { paxos } from '../../src/protocols/paxos/paxos.ts';
import { act, latest, type Run, tick } from '../../src/simulator/drivers/run.ts';
import { userActionsOf, writeUserActions } from '../../src/simulator/timeline/user-actions.ts';
import { diceOf, pick } from './dice.ts';

export interface Episode {
  readonly run: Run;
  /** Opens it in the lab. */
  readonly link: string;
}

const PETS = ['cat', 'dog', 'owl', 'fox', 'hen'];

export function paxosEpisode(seed: number, acceptors: number, events = 90): Episode {
  const below = diceOf(seed, 'paxos episode');
  const proposers = 2 + below(2);
  const scenario = {
    ...paxos.scenarios[0]!,
    nodes: { proposer: proposers, acceptor: acceptors, learner: 1 },
  };
  const { run } = openScenario(paxos, scenario, { seed });
  const first = below(PETS.length);
  const requests = Array.from({ length: proposers }, (_, i): Action => {
    return { kind: 'command', node: `P${i + 1}`, command: PETS[(first + i) % PETS.length]! };
  });
  act(run, requests.shift()!);
  while (latest(run).index < events) {
    const { inFlight, nodes } = latest(run).world;
    const roll = below(100);
    const busy = nodes.filter(({ kind, up, sent }) => kind === 'proposer' && up && sent.some(Boolean));
    if (roll < 7 && requests.length > 0) act(run, requests.shift()!);
    else if (roll < 16 && inFlight.length > 0) act(run, { kind: 'drop', message: pick(inFlight, below).id });
    else if (roll < 18 && busy.length > 0 && requests.length > 0)
      act(run, { kind: 'crash', node: pick(busy, below).id });
    else if (!tick(run)) {
      if (requests.length === 0) break;
      act(run, requests.shift()!);
    }
  }
  const actions = writeUserActions(latest(run).world.setup.cluster, userActionsOf(run.branch));
  return {
    run,
    link: `#/lab/paxos/three?seed=${seed}&o=acceptor:${acceptors},proposer:${proposers}&do=${actions}`,
  };
}
