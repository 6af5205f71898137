/** The ballot board in words, the newest ballot first. */
import type { LedgerRow, ViewModel } from '../../engine/view-model.ts';
import { listInWords, withVerb } from '../../engine/words.ts';
import type { NodeId } from '../../engine/world.ts';
import type { Branch, Moment } from '../../simulator/timeline/timeline.ts';
import { ledgerAt } from '../shared/ballots/ledger-at.ts';
import { seenChosen, unheardBy } from '../shared/ballots/seen.ts';
import type { Marks } from '../shared/subject/marks.ts';
import { grouped } from './grouped.ts';

/** Of the ballots that chose nothing, only the newest are described. */
const MOST = 4;

function proposalInWords({ proposal, epoch }: LedgerRow): string[] {
  if (!proposal) return [];
  const { value, report } = proposal;
  if (!report) return [`It proposes its own ${value}.`];
  const vote = `${report.node}’s vote in ${epoch.word} ${report.ballot}`;
  return [`It proposes ${value}, ${report.isIgnored ? 'and ignores' : 'adopted from'} ${vote}.`];
}

function votesInWords({ cells }: LedgerRow): string[] {
  const deeds = cells.flatMap(({ node, state, value, forgotten, isOverwritten }): [NodeId, string][] => {
    const since = forgotten ? ', since forgotten' : isOverwritten ? ', since overwritten' : '';
    if (state === 'accepted') return [[node, `accepted ${value}${since}`]];
    return state === 'refused' ? [[node, 'rejected it']] : [];
  });
  return grouped(deeds).map(([ids, deed]) => `${listInWords(ids)} ${deed}.`);
}

export function ballotsInWords(
  moment: Moment,
  branch: Branch | undefined,
  viewModel: ViewModel,
  marks: Marks,
): string[] {
  const ledger = ledgerAt(moment, viewModel);
  if (!ledger) return [];
  const seen = seenChosen(moment, branch, viewModel, marks);
  const unheard = unheardBy(moment, viewModel, marks, ledger);
  const choices = ledger.rows.filter(({ chosen }) => chosen);
  const described = ledger.rows.filter((row, i) => i < MOST || row === choices.at(-1) || row.violates);
  return [
    ...described.map((row) => {
      const { epoch, by, says, violates } = row;
      const outcome =
        (seen?.includes(epoch.number) ?? true) ? `: ${says}${violates ? ', a violation' : ''}` : '';
      return [
        `${by}’s ${epoch.word} ${epoch.number}${outcome}.`,
        ...proposalInWords(row),
        ...votesInWords(row),
      ].join(' ');
    }),
    ...(unheard.length > 0
      ? [`${withVerb(unheard, 'is', 'are')} dimmed, as unknown to ${marks.subject!.observer}.`]
      : []),
  ];
}
