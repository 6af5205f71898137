/**
 * Judges the acceptors' histories. An acceptor's ballots never decrease, so any run can be reordered to take one
 * ballot after another. Histories can therefore arise exactly if each step passes these checks.
 */
import { listInWords, plural } from '../../../engine/words.ts';
import { type Impossible, impossible, rowsWhere } from '../../kit/states/model.ts';
import { acceptorId, type AcceptorRow, acceptorsInWords, type LastVote, quorumFor } from './acceptors.ts';
import type { HistoryStep } from './histories.ts';

export type History = readonly HistoryStep[];

const isPromise = ({ value, isRefused }: HistoryStep): boolean => value === null && !isRefused;
const isVote = ({ value, isRefused }: HistoryStep): boolean => value !== null && !isRefused;

const promiseAfter = (history: History): number =>
  Math.max(0, ...history.map(({ n, isRefused }) => (isRefused ? 0 : n)));

export const ballotsOf = (histories: readonly History[]): readonly number[] =>
  [...new Set(histories.flat().map(({ n }) => n))].sort((a, b) => a - b);

/** Histories without any promise list only the votes. */
const listsPromises = (histories: readonly History[]): boolean =>
  histories.flat().some(({ value }) => value === null);

/** The vote that an acceptor reports to ballot n. Undefined unless it promises before it votes in that ballot. */
function reportTo(n: number, history: History): LastVote | undefined {
  const at = history.findIndex((step) => step.n === n && !step.isRefused);
  if (at < 0 || !isPromise(history[at]!)) return undefined;
  const vote = history.slice(0, at).findLast(isVote);
  return { na: vote?.n ?? 0, va: vote?.value ?? null };
}

/** The acceptors whose promises let ballot n propose this value, if there are enough. */
export function quorumIn(
  histories: readonly History[],
  n: number,
  value: string,
  phase1: number,
): readonly number[] | undefined {
  const reports = histories.map((history) => reportTo(n, history));
  const votes = reports.map((report) => report ?? { na: 0, va: null });
  return quorumFor(votes, value, phase1, (row) => reports[row] !== undefined);
}

/** Adds the promises of those ballots, each as late as the order allows, so that it rules out no step. */
function withPromises(history: History, ballots: readonly number[]): History {
  return ballots.reduce((steps, n) => {
    const next = steps.findIndex((step) => !step.isRefused && step.n >= n);
    return steps.toSpliced(next < 0 ? steps.length : next, 0, { n, value: null, isRefused: false });
  }, history);
}

/** Fills in what the rows leave open: the promises if none is listed, and the past of a row that has only a state. */
export function completed(rows: readonly AcceptorRow[], histories: readonly History[]): readonly History[] {
  const known = rows.map(({ na, va }, row): History =>
    histories[row]!.length > 0 || na === 0 ? histories[row]! : [{ n: na, value: va, isRefused: false }],
  );
  const ballots = [...new Set([...ballotsOf(known), ...rows.map(({ np }) => np)])].sort((a, b) => a - b);
  return known.map((history, row) =>
    histories[row]!.length > 0 && listsPromises(histories)
      ? history
      : withPromises(
          history,
          ballots.filter((n) => n > 0 && n <= rows[row]!.np),
        ),
  );
}

type Fault = readonly [invariant: string, otherRows: readonly number[], why: string];

function acceptorFault({ n, value, isRefused }: HistoryStep, promised: number): Fault | undefined {
  if (isRefused === n < promised) return undefined;
  if (isRefused) return ['Only a promise forbids a request', [], 'It has promised no higher ballot.'];
  return value === null
    ? ['A promise never decreases', [], `It has already promised ${promised}.`]
    : ['P1a (promises are kept)', [], `It has already promised ${promised}, so it must refuse.`];
}

/** Whether the proposer of ballot n could have sent this value. Even a refused Accept shows that it did. */
function proposerFault(
  histories: readonly History[],
  n: number,
  value: string,
  phase1: number,
): Fault | undefined {
  const reports = histories.map((history) => reportTo(n, history));
  const promising = rowsWhere(reports, (report) => report !== undefined);
  if (promising.length < phase1)
    return [
      'Phase 1 quorum',
      [],
      `Its proposer needed ${plural(phase1, 'promise')}, but ${promising.length === 0 ? 'no acceptor' : `only ${acceptorsInWords(promising)}`} promised ballot ${n} before voting in it.`,
    ];
  if (quorumIn(histories, n, value, phase1)) return undefined;
  const objecting = promising.filter((row) => (reports[row]!.va ?? value) !== value);
  const told = objecting.map(
    (row) => `${acceptorId(row)} reports ${reports[row]!.va} from ballot ${reports[row]!.na}`,
  );
  return [
    'P2c (the value rule)',
    objecting,
    `Ballot ${n} has the promises of ${acceptorsInWords(promising)}, and ${listInWords(told)}. Its proposer must propose the value of the highest report, and no ${phase1} of these promises allow ${value}.`,
  ];
}

const stepInWords = ({ n, value, isRefused }: HistoryStep): string =>
  value === null
    ? `${isRefused ? 'refuses the Prepare of' : 'promises'} ballot ${n}`
    : `${isRefused ? 'refuses' : 'accepts'} ${value} in ballot ${n}`;

/** The first step that no run can take, in the order of the ballots. */
export function illegalStep(
  rows: readonly AcceptorRow[],
  histories: readonly History[],
  phase1: number,
): Impossible | undefined {
  const steps = histories
    .flatMap((history, row) =>
      history.map((step, at) => ({ step, row, at, promised: promiseAfter(history.slice(0, at)) })),
    )
    .sort((a, b) => Math.max(a.promised, a.step.n) - Math.max(b.promised, b.step.n) || a.at - b.at);
  // An acceptor of which only the state is known may have cast, and reported, votes that it has since replaced.
  const areAllKnown = rows.every(({ na }, row) => na === 0 || histories[row]!.length > 0);
  const whole = completed(rows, histories);
  for (const [i, { step, row, at, promised }] of steps.entries()) {
    const { n, value } = step;
    const rival = steps
      .slice(0, i)
      .find((other) => value !== null && other.step.n === n && (other.step.value ?? value) !== value);
    const fault: Fault | undefined =
      acceptorFault(step, promised) ??
      (rival && [
        'One value per ballot',
        [rival.row],
        `${acceptorId(rival.row)} ${stepInWords(rival.step)}, and a proposer proposes only one value in a ballot.`,
      ]) ??
      (value !== null && areAllKnown ? proposerFault(whole, n, value, phase1) : undefined);
    if (!fault) continue;
    const [invariant, others, why] = fault;
    const says = `The first illegal step is step ${at + 1} of ${acceptorId(row)}, which ${stepInWords(step)}. ${why}`;
    return impossible(invariant, [row, ...others], says);
  }
  return undefined;
}
