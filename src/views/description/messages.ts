/** Describes the messages that a picture draws: those in flight, and the arrows that stay. */
import type { ViewModel } from '../../engine/view-model.ts';
import { listInWords, plural } from '../../engine/words.ts';
import type { Message, NodeId, World } from '../../engine/world.ts';
import { endOf } from '../../simulator/timeline/messages.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { isDelayed } from '../shared/arrows/token-shape.ts';
import { waveName } from '../shared/arrows/waves.ts';
import type { Marks } from '../shared/subject/marks.ts';
import { relabeled } from '../shared/subject/subject-labels.ts';
import { grouped } from './grouped.ts';

/** Beyond this many broadcasts, the rest is only counted. Each message has its own label in the figure. */
const MOST_BROADCASTS = 6;

interface DrawnMessage {
  readonly message: Message;
  /** The state in which it is drawn. */
  readonly world: World;
  readonly remark?: string | undefined;
}

const receiversInWords = (receivers: readonly NodeId[]): string =>
  listInWords(
    [...new Set(receivers)].sort().map((id) => {
      const copies = receivers.filter((one) => one === id).length;
      return copies > 1 ? `${id} (${copies} times)` : id;
    }),
  );

/** `AppendEntries (X=1) from S1 to S2 and S3` */
function listed(
  drawn: readonly DrawnMessage[],
  { index }: Moment,
  viewModel: ViewModel,
  marks: Marks,
): string {
  const broadcasts = grouped(
    drawn.map(({ message, world, remark }) => {
      const display = viewModel.messageDisplay(message, world);
      const { cells = [], label, value } = display;
      const name = waveName(viewModel, message, display);
      const words = (relabeled(marks, index, message.id, display) ?? label)
        .replace('✓', 'yes')
        .replace('✕', 'no')
        .replace(name, '')
        .trim();
      const carried = [...cells, ...(value ? [value] : [])].map(({ text }) => text);
      const contents = [
        name === 'heartbeat' ? '' : words,
        ...new Set(carried.filter((text) => !words.includes(text))),
        remark,
      ].filter(Boolean);
      return [
        message.to,
        `${name}${contents.length > 0 ? ` (${contents.join(', ')})` : ''} from ${message.from}`,
      ];
    }),
  );
  const rest = broadcasts.slice(MOST_BROADCASTS).flatMap(([receivers]) => receivers).length;
  return [
    ...broadcasts
      .slice(0, MOST_BROADCASTS)
      .map(([receivers, text]) => `${text} to ${receiversInWords(receivers)}`),
    ...(rest > 0 ? [`and ${plural(rest, 'more message')}`] : []),
  ].join('; ');
}

export function messagesInWords(
  moment: Moment,
  viewModel: ViewModel,
  marks: Marks,
  viewpoint: NodeId | undefined,
  remarkOn?: (message: Message) => string | undefined,
): readonly string[] {
  const { world, index } = moment;
  const { subject, isLeftOut } = marks;
  const arrows = (subject && index <= subject.at ? subject.messages : []).flatMap(
    ({ message, sent, ended }): readonly DrawnMessage[] => {
      if (!ended || ended.index > index) return [];
      const isDelivered = endOf(ended) === 'delivered';
      // A node knows of a message to it only once it arrives, and never learns that its own was lost.
      if (viewpoint === undefined) return [{ message, world: sent.world, remark: isDelivered ? '' : 'lost' }];
      const { meant: _, ...asReceived } = message;
      const isSeen = message.from === viewpoint || (message.to === viewpoint && isDelivered);
      return isSeen ? [{ message: asReceived, world: sent.world }] : [];
    },
  );
  const flying = world.inFlight
    .filter((message) => (viewpoint ?? message.from) === message.from && !isLeftOut?.(message))
    .map((message): DrawnMessage => {
      const remarks = [
        message.lost && 'will be lost',
        isDelayed(message, world) && 'delayed',
        message.meant && 'forged',
        remarkOn?.(message),
      ];
      return { message, world, remark: viewpoint ? '' : remarks.filter(Boolean).join(', ') };
    });
  return [
    ...(arrows.length > 0 ? [`Sent: ${listed(arrows, moment, viewModel, marks)}.`] : []),
    ...(flying.length > 0 ? [`In flight: ${listed(flying, moment, viewModel, marks)}.`] : []),
  ];
}
