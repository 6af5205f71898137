/** Every lemma can be the first to break, says what went wrong, and is silent when the mistake is not made. */
import { describe, expect, test } from 'vitest';
import { monitored, withLemmas } from '../../src/simulator/drivers/monitor.ts';
import { latest, type Run } from '../../src/simulator/drivers/run.ts';
import type { WrongStep } from '../../src/engine/lemma.ts';
import { protocolCalled } from '../../src/protocols/index.ts';
import { cases as multiPaxos } from './lemma-cases/multi-paxos.ts';
import { cases as paxos } from './lemma-cases/paxos.ts';
import { cases as pbft } from './lemma-cases/pbft.ts';
import { cases as raft } from './lemma-cases/raft.ts';
import { cases as vr } from './lemma-cases/vr.ts';
import { mutantOf } from './mutant.ts';
import { MUTATED_PROTOCOLS } from './mutation.ts';
import { allMutations } from './sets.ts';
import { playWitness } from './witness.ts';

const CASES = { raft, paxos, 'multi-paxos': multiPaxos, vr, pbft };
const labeled = await allMutations();
const mutations = labeled.map(({ mutation }) => mutation);

const firstWrongStep = (run: Run): WrongStep | undefined => latest(monitored(run)).monitor!.wrong[0];

for (const protocol of MUTATED_PROTOCOLS) {
  const shipped = await withLemmas((await protocolCalled(protocol))!);

  describe(`the lemmas of ${protocol}`, () => {
    test('all have a case', () => {
      expect(new Set(CASES[protocol].map(({ lemma }) => lemma))).toEqual(
        new Set(Object.keys(shipped.lemmas!.all)),
      );
    });

    for (const one of CASES[protocol])
      test(
        `${one.lemma} is the first to break`,
        { tags: 'mutation' in one || one.replacements ? 'slow' : [] },
        async () => {
          const { replacements, witness } =
            'mutation' in one ? mutations.find(({ id }) => id === one.mutation)! : { ...one, witness: one };
          const faulty = replacements
            ? await withLemmas(await mutantOf({ id: one.lemma, protocol, replacements }))
            : shipped;
          const { run, skipped } = playWitness(faulty, witness);
          expect(skipped).toEqual([]);
          expect(firstWrongStep(run)).toMatchObject({ lemma: one.lemma, says: one.says });
          const script = witness.script.replace(/switch off .*/g, '');
          expect(firstWrongStep(playWitness(shipped, { ...witness, script }).run)).toBeUndefined();
        },
      );

    for (const {
      label,
      mutation: { witness },
    } of labeled.filter(({ mutation }) => mutation.protocol === protocol))
      test(`hold for the shipped protocol on the witness of ${label}`, () => {
        expect(firstWrongStep(playWitness(shipped, witness).run)).toBeUndefined();
      });
  });
}
