/** Says what the compact figure has no room to label: a quorum that just formed, or else the last event. */
import type { Action } from '../../engine/action.ts';
import type { Quorum } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { eventAt, type Branch } from '../../simulator/timeline/timeline.ts';
import { narrate, sentencesOf } from '../../views/narration/narration.ts';
import { quorumsAt } from '../../views/shared/subject/quorums-at.ts';

/** These arrange the simulation, and are no events of the protocol. */
const SETUP: readonly Action['kind'][] = ['given', 'again', 'hold'];

const describe = ({ says, decides, tone, members }: Quorum): string =>
  `${!decides ? '' : tone === 'bad' ? '✕ ' : '✓ '}${says}${members.every((id) => says.includes(id)) ? '' : ` (${members.join(', ')})`}.`;

/** Describes the end of the events after moment `from`, up to `to`. Empty if that would add nothing to the lesson's text. */
export function projectedSentence(protocol: Protocol, branch: Branch, from: number, to: number): string {
  let last = to;
  while (last > from && eventAt(branch, last)?.action.kind === 'wait') last--;
  const event = last > from ? eventAt(branch, last) : undefined;
  if (event && SETUP.includes(event.action.kind)) return '';
  const [before, now] = [from, to].map((index) => quorumsAt(protocol.viewModel, branch, index).map(describe));
  const formed = now!.filter((quorum) => !before!.includes(quorum));
  if (formed.length > 0) return formed.join(' ');
  // The last of many deliveries is often one that changes nothing.
  return event && (last === from + 1 || sentencesOf(protocol, event).length > 0)
    ? narrate(protocol, event).happened
    : now!.join(' ');
}
