/** Claims about the values that one node has received from another. */
import type { ClaimSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { claim, unless } from './phrases.ts';

/** `node` is the receiver, `node2` the sender, and `node3` the node whose value it relays. */
export type Receipt = { readonly node: NodeId; readonly node2: NodeId; readonly node3?: NodeId };

/** `{node} received {word} SOURCE` and `{node} received nothing SOURCE`. `parse` turns the word into a value. */
export function receivedClaims(
  source: string,
  example: string,
  received: (world: World, receipt: Receipt) => readonly string[],
  parse = (word: string): string => word,
): readonly ClaimSpec[] {
  const examples = { '{word}': example, nothing: example.replace(/received \S+/, 'received nothing') };
  return Object.entries(examples).map(([what, says]) =>
    claim<Receipt & { word?: string }>(
      `{node} received ${what} ${source}`,
      says,
      ({ world }, { word, ...receipt }) => {
        const values = received(world, receipt);
        const holds = word === undefined ? values.length === 0 : values.includes(parse(word));
        return unless(
          holds,
          `${receipt.node} received ${listInWords(values) || 'nothing'} from ${receipt.node2}`,
        );
      },
    ),
  );
}
