/** What a question or a viewpoint keeps from the reader, in the board and in its description. */
import type { Ledger, ViewModel } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { endOf, runStart } from '../../../simulator/timeline/messages.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import type { Marks } from '../subject/marks.ts';

/** While a question is open, the ballots that the reader has already seen chosen. Otherwise undefined. */
export function seenChosen(
  { index }: Moment,
  branch: Branch | undefined,
  viewModel: ViewModel,
  { hidesHints, seen = -1 }: Marks,
): readonly number[] | undefined {
  if (!hidesHints || seen === index) return undefined;
  const earlier = branch && seen >= runStart(branch, index) ? branch.moments[seen] : undefined;
  const rows = (earlier && viewModel.ledger?.(earlier.world, earlier.history)?.rows) ?? [];
  return rows.flatMap(({ chosen, epoch }) => (chosen ? epoch.number : []));
}

/** The acceptors that the picture's observer has not heard from, even with the messages that are on their way to it. */
export function unheardBy(
  moment: Moment,
  viewModel: ViewModel,
  { subject }: Marks,
  ledger: Ledger,
): readonly NodeId[] {
  const observer = subject?.at === moment.index ? subject.observer : undefined;
  if (observer === undefined) return [];
  const known =
    viewModel.ledger!(moment.world, moment.history, observer)?.rows.flatMap(({ cells }) => cells) ?? [];
  const senders = subject!.messages.flatMap(({ message, ended }) =>
    message.to === observer && (!ended || endOf(ended) === 'delivered') ? message.from : [],
  );
  return ledger.columns.filter(
    (id) =>
      id !== observer &&
      !senders.includes(id) &&
      !known.some(({ node, state }) => node === id && state !== 'none'),
  );
}
