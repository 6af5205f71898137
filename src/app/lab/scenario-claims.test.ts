/** Every scenario, opened as the lab opens it, does what its title and description say. */
import { describe, expect, it } from 'vitest';
import { SCENARIO_CLAIMS } from '../../../tools/testing/scenario-claims.ts';
import { claimContextOf, languageOf } from '../../course/lesson/language/script.ts';
import type { PhraseScope } from '../../engine/phrase.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { openRun } from '../../playback/lab/open-run.ts';
import { readRoute } from '../../playback/links/route.ts';
import { allProtocols } from '../../protocols/index.ts';
import { atOnce } from '../../simulator/drivers/replay.ts';
import { advance, forkRun, latest, type Run } from '../../simulator/drivers/run.ts';
import { type LabRoute, openingLab } from './open-lab.ts';
import { withLinkedSeed } from '../../stored/links/lab-link.ts';

const messagesSent = (run: Run): number =>
  latest(run)
    .world.nodes.flatMap(({ sent }) => sent)
    .reduce((sum, count) => sum + count, 0);

const lostShare = (run: Run): number =>
  run.branch.moments.filter(({ message }) => message?.lost === 'loss').length / messagesSent(run);

const scopeOf = (run: Run): PhraseScope => ({ nodes: latest(run).world.setup.cluster.ids });

function verdictOn(run: Run, text: string): boolean | string {
  const [, client] = /^(\w+) is waiting$/.exec(text) ?? [];
  if (client !== undefined) return run.protocol.waiting!(latest(run).world).includes(client);
  const claim = languageOf(run.protocol).claim(text, scopeOf(run));
  if (!claim.ok) throw new Error(`${text}: ${claim.message}`);
  return claim.test(claimContextOf(run, 0));
}

/** The lines are explained in `SCENARIO_CLAIMS`. */
function playTrial(protocol: Protocol, scenario: string, trial: string): void {
  const lines = trial.split(';').map((line) => line.trim());
  const query = lines[0]!.startsWith('with ') ? `?${lines.shift()!.slice('with '.length)}` : '';
  const lab = atOnce(openingLab(protocol, readRoute(`#/lab/${protocol.id}/${scenario}${query}`) as LabRoute));
  expect(lab.warning).toBeUndefined();
  const run = forkRun(lab.player.run(), lab.start, 0);
  const { workload } = lab.player.store.getState();
  lab.player.close();
  let violated: readonly string[] = [];
  for (const line of lines) {
    const [word, ...rest] = line.split(' ');
    if (word === 'play') advance(run, latest(run).world.now + Number.parseInt(rest[0]!), Infinity, workload);
    else if (word === 'sent') expect.soft(messagesSent(run), line).toBe(Number(rest[0]));
    else if (word === 'loses') expect.soft(lostShare(run) * Number(rest[0]), line).toBeCloseTo(1, 0.3);
    else if (word === 'violates') violated = rest;
    else if (word === '?') expect.soft(verdictOn(run, rest.join(' ')), line).toBe(true);
    else if (word === '!') expect.soft(verdictOn(run, rest.join(' ')), line).not.toBe(true);
    else {
      const action = languageOf(protocol).action(line, scopeOf(run));
      if (!action.ok) throw new Error(`${line}: ${action.message}`);
      action.play(run, latest(run).index);
    }
  }
  expect(new Set(latest(run).broken.map(({ property }) => property))).toEqual(new Set(violated));
}

const protocols = await allProtocols();

describe.each(Object.values(protocols))('$id', (protocol) => {
  const claims = SCENARIO_CLAIMS[protocol.id] ?? {};

  it('has claims for each scenario, in tools/testing/scenario-claims.ts', () => {
    expect(new Set(Object.keys(claims))).toEqual(new Set(protocol.scenarios.map(({ id }) => id)));
  });

  for (const [scenario, trials] of Object.entries(claims))
    it.each(trials)(`${scenario}, trial %$`, (trial) => playTrial(protocol, scenario, trial));
});

it.each([
  ['', 6],
  ['?at=41&rev=6', 1],
  ['?do=3.205.crash.S3', 1],
  ['?seed=6&at=41&rev=6', 6],
])('opens split-vote%s with seed %i, so that a link to a run keeps it', (query, seed) => {
  const route = readRoute(`#/lab/raft/split-vote${query}`) as LabRoute;
  expect(openRun(protocols.raft!, withLinkedSeed(protocols.raft!, route)).seed).toBe(seed);
});
