import { describe, expect, it } from 'vitest';
import { allProtocols } from '../../../protocols/index.ts';
import { costOf, type Fault, formulaOf, isCounted, costScenarios } from './costs.ts';

const protocols = await allProtocols();
const cost = (id: string, n: number, fault: Fault = 'none') =>
  costOf(
    protocols[id]!,
    costScenarios.find(({ protocol }) => protocol === id)!,
    n,
    fault,
  );
const counts = (id: string, sizes: readonly number[]) => sizes.map((n) => cost(id, n).messages);

describe('what one command costs', () => {
  it('matches the papers', () => {
    // Castro & Liskov 1999, figure 1, with nobody faulty; Lamport, Shostak & Pease 1982, OM(1) and OM(2).
    expect(counts('pbft', [4, 7, 10])).toEqual([29, 92, 191]);
    expect(counts('generals', [4, 7])).toEqual([9, 156]);
    expect(counts('signed', [4, 5, 7])).toEqual([9, 16, 36]);
    expect(counts('tangaroa', [4, 7])).toEqual([20, 56]);
    expect(counts('leaderless', [4, 7])).toEqual([72, 378]);
    for (const id of ['raft', 'multi-paxos', 'vr']) expect(counts(id, [3, 5, 7])).toEqual([6, 10, 14]);
    expect(['raft', 'vr', 'pbft'].map((id) => cost(id, 7).delays)).toEqual([4, 4, 5]);
  });

  it('is written as a formula if it is a polynomial', () => {
    expect(formulaOf(4, counts('pbft', [4, 5, 6, 7]))).toBe('2n² − n + 1');
    expect(formulaOf(3, [6, 8, 10, 12])).toBe('2n');
    expect(formulaOf(4, [9, 16, 25, 36])).toBe('n² − 2n + 1');
    expect(formulaOf(4, counts('leaderless', [4, 5, 6, 7, 8]))).toBe('n³ + n² − 2n');
    expect(formulaOf(4, [9, 16, 25, 156, 259])).toBeUndefined();
    expect(formulaOf(4, [9, 16])).toBeUndefined();
  });

  it('includes a timeout after a leader crash, except in PBFT', () => {
    expect(cost('raft', 5, 'leader').delays).toBeGreaterThan(10);
    expect(cost('pbft', 4, 'leader').delays).toBe(5);
    expect(cost('pbft', 4, 'backup').messages).toBe(22);
  });

  it('counts a request’s text once per recipient, because votes carry its digest', () => {
    const scenario = costScenarios.find(({ protocol }) => protocol === 'pbft')!;
    const bytes = (value: string) =>
      costOf(protocols.pbft!, { ...scenario, command: `submit X=${value} to C1` }, 4, 'none').bytes;
    // C1 sends it to S1, S1 to three backups, and all four include it in their replies.
    expect(bytes('1'.repeat(101)) - bytes('1')).toBe(100 * (1 + 3 + 4));
  });

  it('is measured for each protocol to which the fault applies', () => {
    const asked = (fault: Fault) =>
      costScenarios.filter((scenario) => isCounted(scenario, 7, fault)).map(({ protocol }) => protocol);
    expect(asked('leader')).toEqual(['raft', 'multi-paxos', 'vr', 'tangaroa', 'pbft']);
    expect(asked('none')).toHaveLength(costScenarios.length);
  });
});
