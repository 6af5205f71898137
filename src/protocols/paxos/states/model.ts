/** Paxos acceptor states in the lab. */
import { isUp } from '../../kit/states/faults.ts';
import { CRASHED, numberProblem, type StateModel, statusColumn, WORD } from '../../kit/states/model.ts';
import { acceptorsOf, idsIn, quorumsOf } from '../roles.ts';
import {
  describeBallots,
  hasHistories,
  readAcceptors,
  readHistories,
  rowsOf,
  unusedValue,
} from './acceptors.ts';
import { historyProblem } from './histories.ts';
import { planHistories } from './history-run.ts';
import { ballotsOf, completed, illegalStep } from './illegal-step.ts';
import { violation } from './invariants.ts';
import { belowOffset, plan } from './plan.ts';
import { questions } from './questions.ts';

const MAX_BALLOT = 9_999_999;

const ballotProblem = (text: string): string | undefined =>
  /^\d{1,5}\.\d{1,2}$/.test(text) || numberProblem(text, MAX_BALLOT) === undefined
    ? undefined
    : `Enter a whole number from 0 to ${MAX_BALLOT}, or round.server, such as 3.1.`;

function valueProblem(text: string, [, ballot]: readonly string[]): string | undefined {
  if (Number(ballot) === 0)
    return text === '' ? undefined : 'Enter the ballot in which this value was accepted.';
  if (text.includes(' '))
    return `“${text.slice(0, 30)}” is more than one word. Write a line as “promised 3, accepted 2 cat”.`;
  return WORD.test(text) ? undefined : 'Enter the accepted value: one word of at most 12 letters or digits.';
}

export const paxosStates: StateModel = {
  notation: 'ballots',
  kind: 'acceptor',
  columns: [
    { label: 'Promised ballot', blank: 'implied', problem: ballotProblem },
    { label: 'Accepted ballot', blank: 'none', problem: ballotProblem },
    { label: 'Accepted value', blank: 'none', problem: valueProblem },
    statusColumn(),
    { label: 'History', blank: 'any', isList: true, isOptional: true, problem: historyProblem },
  ],
  help: 'For each acceptor, give the highest ballot that it has promised and the last proposal that it has accepted. A blank promise equals the accepted ballot, or the highest ballot if all promises are blank.',
  example: 'A1: promised 1, accepted 1 cat\nA2: promised 2\nA3: promised 2, accepted 2 dog',
  clusters: (acceptor, { proposer = 2, learner = 1 }) => [{ proposer, acceptor, learner }],
  unsupported: ({ fast, leader, reach }) =>
    fast === false && leader === 'none' && reach === 'all'
      ? undefined
      : 'To enter a state, turn off the option “Fast ballot”, and set “Leader” to none and “Send requests to” to all.',
  gridOf: (world) =>
    rowsOf(world).map(({ np, na, va }, row) => [
      String(np || ''),
      String(na || ''),
      va ?? '',
      isUp(world, acceptorsOf(idsIn(world))[row]!) ? '' : CRASHED,
      '',
    ]),
  subjectOf: (grid) => (hasHistories(grid) ? 'history' : 'state'),
  violation(grid, options) {
    const [rows, { phase1 }] = [readAcceptors(grid), quorumsOf(options, grid.length)];
    return illegalStep(rows, readHistories(grid), phase1) ?? violation(rows, phase1);
  },
  plan(grid, options) {
    const rows = readAcceptors(grid);
    if (!hasHistories(grid)) return plan(rows, options);
    const histories = completed(rows, readHistories(grid));
    return (
      belowOffset(ballotsOf(histories), options) ??
      planHistories(histories, quorumsOf(options, grid.length).phase1, unusedValue(rows))
    );
  },
  remark: describeBallots,
  questions,
};
