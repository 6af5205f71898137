/** Runs in which the text once told of another run or of the future. `random-what-ifs.test.ts` tests the rule in all protocols. */
import { expect, it } from 'vitest';
import { untimelyClaims } from '../../../tools/testing/claims/tense.ts';
import { falseClaims } from '../../../tools/testing/claims/verify.ts';
import { linkedWhatIf } from '../../../tools/testing/what-ifs.ts';
import { act, advance, forkRun, latest } from '../../simulator/drivers/run.ts';
import { explainOutcome } from './outcomes/outcome.ts';

function explain(link: string) {
  const query = linkedWhatIf(link);
  const explained = explainOutcome(query);
  expect([...falseClaims(explained, query), ...untimelyClaims(explained, query)]).toEqual([]);
  const { run } = explained.outcome.forecast;
  const elapsed = run.branch.moments[explained.subject.at]!.world.now - query.cause!.world.now;
  return { ...explained, run, elapsed, text: [`${explained.headline}.`, ...explained.reasons].join(' ') };
}

it('names the Prepare that is lost, and not the Commit that is never sent', () => {
  const { text, subject } = explain(
    'two-phase-commit/three?seed=1&do=0.0.cut.P2>C.C>P2.P2>P1.P1>P2.P2>P3.P3>P2&workload=on&rev=6',
  );
  expect(text).toContain('P2 is cut off, so it does not get C’s Prepare message.');
  expect(text).not.toContain('Commit');
  expect(subject.at).toBeGreaterThan(1);
});

it.each([
  [
    'The network takes up to 2000 ms each way. A round trip can outlast the election timeout of 150–300 ms. The nodes have not yet settled on a term. S1, S2, S3, S4 and S5 keep timing out and starting a higher term.',
    'raft/two-clients?seed=42&o=skipRetries:true&do=7.195%2E22154252417386.auto.C1.X%3D1~50.318%2E473806316033.network.833.2000..&workload=on&rev=6',
  ],
  [
    'C1 and C2 are still waiting. S1, S2 and S3 keep timing out and starting a higher view.',
    'vr/three?seed=4&do=13.144.auto.C2.X%3D2~23.247%2E09459205502645.network...0%2E6.&workload=on&rev=6',
  ],
])('waits for the timeouts before it says: %s', (reasons, link) => {
  const { text, elapsed } = explain(link);
  expect(text).toContain(reasons);
  expect(elapsed).toBeGreaterThan(300);
});

it('gives the growth of a chain as a forecast', () => {
  expect(explain('nakamoto?seed=1&do=0.0.crash.M1&rev=6').text).toMatch(
    /If the run went on, the longest chain of the others would gain \d+ blocks in [\d,]+ ms/,
  );
});

it.each([
  [
    'SafeAt would be violated by the next request. Suppose that P2 is now given a new value, dog. A1 accepted dog',
    'paxos/three?do=0.0.slow.200.P1>A3.A3>P1~1.0.crash.P1~2.0.switch.PSW-PROMISE.off&rev=6',
  ],
  [
    'Durability would be violated by the next request. Suppose that C1 now makes a new request.',
    'raft/five?do=0.0.switch.SW-TRUNC-ALWAYS.off&rev=6',
  ],
])('supposes a request that does the harm only if the reader makes it: %s', (opening, link) => {
  const { text, offer, run, subject } = explain(link);
  expect(text.slice(0, opening.length)).toBe(opening);
  const [probe] = offer!.actions;
  expect(opening).toContain(`Suppose that ${probe!.kind === 'command' && probe.node} `);
  const [left, asked] = [forkRun(run, subject.at, 1), forkRun(run, subject.at, 2)];
  act(asked, probe!);
  for (const one of [left, asked]) advance(one, Infinity, 500);
  expect(latest(left).broken).toEqual([]);
  expect(latest(asked).broken.map(({ says }) => says)).toContainEqual(
    expect.toSatisfy((says: string) => text.includes(says)),
  );
});
