/** Lists the messages in flight that a Byzantine sender can still rewrite and sign. */
import type { Adversary } from '../../engine/adversary.ts';
import type { ViewModel } from '../../engine/view-model.ts';
import type { Message, NodeId, World } from '../../engine/world.ts';

/** A message in flight and its alternatives. */
export interface PendingMessage {
  /** The message's id. */
  readonly message: number;
  readonly to: NodeId;
  /** Its value, which determines its color. */
  readonly word: string;
  /** Alternative values, in the adversary's syntax and as displayed. */
  readonly instead: readonly { readonly text: string; readonly shown: string }[];
}

/** The messages of one phase and sequence number. */
export interface MessageGroup {
  readonly phase: string;
  readonly sequenceNumber: number | undefined;
  readonly messages: readonly PendingMessage[];
}

/** The contents that a message's menu suggests; undefined if it cannot be changed, as when a correct node has signed it. */
export function replacementsFor(
  tampering: NonNullable<Adversary['tampering']>,
  message: Message,
  world: World,
): readonly string[] | undefined {
  const words = tampering.replacements(message, world);
  const isProtected = tampering.authenticated
    ? !(message.from in world.byzantine)
    : message.signed && words.length === 0;
  return isProtected ? undefined : words;
}

/** A Byzantine node's messages in flight, by phase and in node order. */
export function rewritableMessages(
  node: NodeId,
  world: World,
  viewModel: ViewModel,
  { tampering }: Adversary,
): readonly MessageGroup[] {
  if (!tampering || world.byzantine[node] === undefined) return [];
  const { index } = world.setup.cluster;
  const mails = new Map<string, MessageGroup & { readonly messages: PendingMessage[] }>();
  const underWay = world.inFlight
    .filter(({ from, signed, lost }) => from === node && signed && lost === '')
    .toSorted((a, b) => index.get(a.to)! - index.get(b.to)!);
  for (const { title: phase, types } of viewModel.phases ?? [])
    for (const message of underWay) {
      const instead = types.includes(message.body.type) ? tampering.replacements(message, world) : [];
      if (instead.length === 0) continue;
      const { value: word = viewModel.messageDisplay(message, world).label, sequenceNumber } =
        viewModel.instanceOf?.(message) ?? {};
      const key = `${phase} ${message.sentAt}`;
      const group = mails.get(key) ?? { phase, sequenceNumber, messages: [] };
      mails.set(key, group);
      // Omit the sequence number if it is unchanged.
      const shownAs = (text: string) => text.replace(new RegExp(` at ${sequenceNumber}$`), '');
      group.messages.push({
        message: message.id,
        to: message.to,
        word,
        instead: instead.map((text) => ({ text, shown: shownAs(text) })),
      });
    }
  return [...mails.values()];
}
