/** The value that a proposer must use. In a tricky problem, it is not the one that most promises report. */
import { listInWords } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { AcceptorState, PaxosBody } from '../../../../protocols/paxos/state.ts';
import { numbered, range, subsetsOf, without } from '../lists.ts';
import { setMistake } from '../mistakes.ts';
import type { Generator } from '../problem.ts';
import { Recorder } from '../recorder.ts';

type PaxosRun = Recorder<AcceptorState, PaxosBody>;

const ACCEPTORS = numbered('A', 5);
const VALUES = ['cat', 'dog', 'fox', 'owl'];
const RULE =
  'A proposer must use the value of the highest-numbered proposal that its promises report. It may use its own value only if they report none.';

/** Completes P4's phase 1, and returns the value in its Accept. */
const valueWith = (run: PaxosRun, quorum: readonly NodeId[]): string =>
  run.do(`prepare P4 with ${quorum.join(' ')}`).inFlight('Accept')[0]!.body.v;

function reasonFor(run: PaxosRun, quorum: readonly NodeId[], value: string): string {
  const ballot = Math.max(...quorum.map((id) => run.state(id).na));
  return ballot === 0
    ? `${listInWords(quorum)} report no accepted proposal, so P4 proposes its own value, ${value}.`
    : `The highest accepted ballot that ${listInWords(quorum)} report is ${ballot}, so P4 proposes that ballot’s value, ${value}.`;
}

export const paxosValue: Generator = (protocol, random, isTricky) => {
  const run: PaxosRun = Recorder.start(protocol, [...numbered('P', 4), ...ACCEPTORS]);
  const values = random.shuffle(VALUES);
  let ballot = 0;
  for (const n of range(1, 4)) {
    // Each of the four proposers owns every fourth ballot.
    ballot += random.pick([1, 5]);
    if (n === 4) break;
    // Values differ only if a proposer's majority has accepted nothing, which is rare by chance.
    const blank = ACCEPTORS.filter((id) => run.state(id).na === 0);
    const quorum = random.subset(blank.length >= 3 && random.chance(0.75) ? blank : ACCEPTORS, 3);
    run.do(`propose ${values[n - 1]} by P${n} at ${ballot}`, `prepare P${n} with ${quorum.join(' ')}`);
    run
      .deliver('Accept', random.subset(ACCEPTORS, 0, 2))
      .drop()
      .do(`crash P${n}`);
  }
  const rows = ACCEPTORS.map((id) => {
    const { np, na, va } = run.state(id);
    return [id, String(np || 'none'), String(na || 'none'), va ?? 'none'];
  });
  run.step('The value rule', 'ledger').explain(RULE);
  run.do(`propose ${values[3]} by P4 at ${ballot}`);
  const outcomes = random
    .shuffle(subsetsOf(ACCEPTORS, 3))
    .map((quorum) => ({ quorum, value: valueWith(run.fork(), quorum) }));
  const asked = outcomes.find(({ quorum, value }) => {
    const others = without(
      quorum.map((id) => run.state(id).va),
      value,
      null,
    );
    return !isTricky || (others.length === 2 && others[0] === others[1]);
  });
  if (!asked || outcomes.every(({ value }) => value === values[3])) return undefined;

  const examples = [
    asked,
    ...without(VALUES, asked.value).flatMap((other) => outcomes.find(({ value }) => value === other) ?? []),
  ];
  for (const [i, { quorum, value }] of examples.entries()) {
    if (i > 0) run.drop().do('retry P4');
    run.step(`Promises from ${listInWords(quorum)}`, 'ledger');
    if (i > 0)
      run.explain(
        'To show another majority, this run drops the Accepts and repeats phase 1 with a higher ballot. The accepted proposals are unchanged.',
      );
    valueWith(run, quorum);
    run.explain(reasonFor(run, quorum, value));
  }
  const summary =
    examples.length === 1
      ? `In every majority, the highest-numbered accepted proposal has the value ${asked.value}.`
      : `P4 proposes ${examples.map(({ quorum, value }) => `${value} with ${listInWords(quorum)}`).join('; ')}. No majority leads to any other value.`;
  run.explain(summary);
  const ballotsOf = (value: string, acceptors: readonly NodeId[]): readonly number[] =>
    acceptors.map((id) => run.state(id)).flatMap(({ na, va }) => (va === value ? [na] : []));
  return {
    statement: `Proposer P4 would like to propose ${values[3]}. It sends Prepare(${ballot}) to five acceptors, and starts phase 2 as soon as it has three promises. No other messages are in flight.`,
    table: {
      caption: 'The acceptors before the Prepare arrives',
      columns: ['Acceptor', 'Promised ballot', 'Accepted ballot', 'Accepted value'],
      rows,
    },
    parts: [
      {
        prompt: `The promises come from ${listInWords(asked.quorum)}. Which value does P4 propose?`,
        shape: 'one',
        items: VALUES,
        answer: [asked.value],
        mistake([given = '']) {
          const ballots = ballotsOf(given, asked.quorum);
          if (ballots.length > 1)
            return `You took the value that most promises report, but votes are not counted: ballot ${Math.max(...ballots)} is not the highest.`;
          if (ballots.length > 0)
            return `${given} was accepted in ballot ${ballots[0]}, but a promise reports a higher ballot.`;
          return given === values[3]
            ? 'You kept P4’s own value, although a promise reports an accepted proposal.'
            : `None of these three acceptors reports ${given}, and P4 knows only what their promises say.`;
        },
        hint: RULE,
        explanation: reasonFor(run, asked.quorum, asked.value),
      },
      {
        prompt: 'If the promises may come from any three acceptors, which values could P4 propose?',
        shape: 'set',
        items: VALUES,
        answer: examples.map(({ value }) => value).sort(),
        mistake: setMistake(
          examples.map(({ value }) => value),
          (value) =>
            value === values[3]
              ? `P4 cannot use its own value, ${value}: every majority includes an acceptor that has accepted a proposal.`
              : ballotsOf(value, ACCEPTORS).length === 0
                ? `No acceptor holds ${value}, so no promise can report it.`
                : `Every majority that reports ${value} also reports another value with a higher ballot.`,
          (value) =>
            `You left out ${value}. Try the promises of ${listInWords(examples.find((one) => one.value === value)!.quorum)}.`,
        ),
        hint: 'For each accepted proposal, look for a majority in which it has the highest ballot. Then look for a majority that has accepted nothing.',
        explanation: summary,
      },
    ],
    solution: run.solution,
  };
};
