/** The outcome of OM(1). In a tricky problem, two traitors defeat the algorithm. */
import { listInWords } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { LieutenantState, Order } from '../../../../protocols/generals/state.ts';
import { numbered, without } from '../lists.ts';
import { firstDifference, setMistake } from '../mistakes.ts';
import type { Generator } from '../problem.ts';
import type { Random } from '../random.ts';
import { Recorder } from '../recorder.ts';

type GeneralsRun = Recorder<LieutenantState, Order>;

const ORDERS = ['ATTACK', 'RETREAT'];

/** Changes or withholds a traitor's messages in flight. */
function betray(run: GeneralsRun, random: Random, traitor: NodeId): void {
  for (const { to, body } of run.inFlight('Order').filter(({ from }) => from === traitor)) {
    const value = random.chance(0.55) ? 'ATTACK' : 'RETREAT';
    if (random.chance(0.12)) run.do(`drop Order ${traitor} -> ${to}`);
    else if (value !== body.value) run.do(`tamper ${traitor} -> ${to} ${value}`);
  }
}

function conditionsIn(violated: readonly string[], traitors: readonly NodeId[]): string {
  const agreement = violated.includes('IC1')
    ? 'The loyal lieutenants disagree, which violates IC1.'
    : 'The loyal lieutenants agree, so IC1 holds.';
  const validity = traitors.includes('C')
    ? 'IC2 requires nothing, because the commander is a traitor.'
    : violated.includes('IC2')
      ? 'A loyal lieutenant disobeys the loyal commander, which violates IC2.'
      : 'They obey the loyal commander, so IC2 holds.';
  return `${agreement} ${validity}${traitors.length > 1 ? ' OM(1) is designed to tolerate only one traitor.' : ''}`;
}

export const oralMessages: Generator = (protocol, random, isTricky) => {
  const lieutenants = numbered('L', random.between(3, 4));
  const isCommanderTraitor = random.chance(0.65);
  const relays = random.subset(lieutenants, (isTricky ? 2 : 1) - Number(isCommanderTraitor));
  const traitors = isCommanderTraitor ? ['C', ...relays] : relays;
  const loyal = without(lieutenants, ...relays);
  if (loyal.length < 2) return undefined;
  const run: GeneralsRun = Recorder.start(protocol, ['C', ...lieutenants], {
    lieutenants: lieutenants.length,
    order: random.chance(0.75) ? 'ATTACK' : 'RETREAT',
  });
  const rowOf = (sender: NodeId): readonly string[] => [
    sender,
    ...loyal.map(
      (id) =>
        run.inFlight('Order').find(({ from, to }) => from === sender && to === id)?.body.value ?? 'nothing',
    ),
  ];

  run.do(...traitors.map((id) => `${id} turns traitor`), 'begin');
  if (isCommanderTraitor) betray(run, random, 'C');
  const rows = [rowOf('C')];
  run
    .step('Round 1', 'received')
    .do('settle')
    .explain('Each lieutenant records the commander’s order, and will use RETREAT if none arrives.');
  run.do('next round');
  for (const id of relays) betray(run, random, id);
  rows.push(...relays.map(rowOf));
  if (new Set(rows.flatMap((row) => row.slice(1))).size < 2) return undefined;
  const relaying =
    'Each loyal lieutenant relays the value that it has from the commander to every other lieutenant. A missing message counts as RETREAT.';
  run.step('Round 2', 'received').do('settle').explain(relaying).do('finish');

  if (isTricky && run.violated.length === 0) return undefined;

  const attacksAt = (id: NodeId): readonly NodeId[] =>
    run.state(id).votes.flatMap(({ who, word }) => (word === 'ATTACK' ? [who === 'C' ? id : who] : []));
  const decisions = loyal
    .map(
      (id) =>
        `${id} has ATTACK in ${attacksAt(id).length} of its ${lieutenants.length} values, and decides ${run.state(id).decision}.`,
    )
    .join(' ');
  const conditions = conditionsIn(run.violated, traitors);
  run.explain(decisions).explain(conditions);
  const asked = random.pick(loyal);
  const values = lieutenants.map((id) => (attacksAt(asked).includes(id) ? 'ATTACK' : 'RETREAT'));
  const attackers = loyal.filter((id) => run.state(id).decision === 'ATTACK');
  const violated = ['IC1', 'IC2'].filter((id) => run.violated.includes(id));
  const countAt = (id: NodeId): string =>
    `it has ATTACK in ${attacksAt(id).length} of its ${lieutenants.length} values`;
  return {
    statement: `Commander C and lieutenants ${listInWords(lieutenants)} run OM(1). ${listInWords(traitors)} ${isTricky ? 'are traitors' : 'is a traitor'}. A lieutenant uses RETREAT for a missing message, and decides RETREAT if no value has a strict majority.`,
    table: {
      caption: `What C sends in round 1${relays.length > 0 ? `, and what ${listInWords(relays)} ${relays.length > 1 ? 'relay' : 'relays'} in round 2` : ''}`,
      columns: ['From', ...loyal.map((id) => `To ${id}`)],
      rows,
    },
    parts: [
      {
        prompt: `${asked} takes the majority of one value per lieutenant, including itself. List those values, from L1 to ${lieutenants.at(-1)}.`,
        shape: 'sequence',
        items: ORDERS,
        answer: values,
        mistake(given) {
          if (given.length !== values.length)
            return `You listed ${given.length} values, but there is one for each of the ${values.length} lieutenants. The commander has no position of its own.`;
          const id = lieutenants[firstDifference(given, values)]!;
          if (id === asked)
            return `The value for ${asked} itself is what C sent to ${asked}, or RETREAT if nothing came.`;
          return relays.includes(id)
            ? `The value for ${id} is what this traitor told ${asked}, or RETREAT if nothing came. ${asked} cannot tell that it lies.`
            : `${id} is loyal, so it relays what C sent to ${id}, or RETREAT if nothing came.`;
        },
        hint: relaying,
        explanation: `${asked} puts the commander’s order in its own position, and the value that each other lieutenant relayed to it in theirs. A missing message counts as RETREAT.`,
      },
      {
        prompt: 'Which loyal lieutenants decide ATTACK?',
        shape: 'set',
        items: loyal,
        answer: attackers,
        mistake: setMistake(
          attackers,
          (id) =>
            attacksAt(id).length * 2 === lieutenants.length
              ? `${id} has a tie, and a tie means RETREAT.`
              : `${id} does not attack: ${countAt(id)}.`,
          (id) => `You left out ${id}: ${countAt(id)}.`,
        ),
        hint: 'List the values of each loyal lieutenant. ATTACK needs more than half of them.',
        explanation: decisions,
      },
      {
        prompt: 'Which of the conditions IC1 and IC2 does this run violate?',
        shape: 'set',
        items: ['IC1', 'IC2'],
        answer: violated,
        mistake: setMistake(
          violated,
          (id) =>
            id === 'IC1'
              ? 'IC1 holds: the loyal lieutenants all decide the same, whatever the order was.'
              : isCommanderTraitor
                ? 'IC2 cannot be violated here, because the commander is a traitor.'
                : 'IC2 holds: only the loyal lieutenants have to obey, and they do.',
          (id) =>
            `You left out ${id}: ${id === 'IC1' ? 'two loyal lieutenants decide differently' : 'a loyal lieutenant disobeys the loyal commander'}.`,
        ),
        hint: 'IC1 says that all loyal lieutenants obey the same order. IC2 says that if the commander is loyal, they obey the order that it sent.',
        explanation: conditions,
      },
    ],
    solution: run.solution,
  };
};
