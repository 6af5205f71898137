/** What a screen reader says about a node and a message, in the labels of every picture and in its description. */
import type { MessageDisplay, NodeDisplay } from '../../../engine/view-model.ts';
import type { Node, World } from '../../../engine/world.ts';
import { faultLabels } from '../../narration/action.ts';
import { statusLine } from './status-line.ts';

const textsOf = (values: readonly { readonly text: string }[]): string =>
  values.map(({ text }) => text).join(', ');

/** A node without its name and its log: `follower, term 2, voted S1`. */
export function nodeInWords(node: Node, display: NodeDisplay, world: World): string {
  const { role, received, decision, badge = '', tag } = display;
  const status = statusLine(display).filter((line) => !node.up || !badge.startsWith(line));
  const own = node.up && [
    received?.length && `holds ${textsOf(received)}`,
    decision &&
      display.mark !== 'client' &&
      !(status.join() + badge).includes('decided') &&
      !badge.includes(decision.text) &&
      `decided ${decision.text}`,
    badge,
    tag,
  ];
  const isTraitor = display.mark === 'mask';
  const parts = [
    node.up ? (node.id in world.byzantine && !isTraitor ? `faulty ${role}` : role) : 'crashed',
    isTraitor && 'traitor',
    ...status,
    ...(own || []),
    ...faultLabels(node),
  ].filter(Boolean);
  return parts.filter((part, i) => part !== parts[i - 1]).join(', ');
}

/** A message's sentence, and the values on its token that the sentence leaves out. */
export function messageInWords({ says, cells = [] }: MessageDisplay): string {
  return cells.every(({ text }) => says.includes(text)) ? says : `${says} It carries ${textsOf(cells)}.`;
}
