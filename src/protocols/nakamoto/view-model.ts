/** How miners, chains and messages are drawn. A block has the color and the name of its finder. */
import { endsBefore } from '../../engine/network.ts';
import type { LogCell, RunEvent } from '../../engine/view-model.ts';
import { type Message as Envelope, type Node, nodeOf, type World } from '../../engine/world.ts';
import type { OwnViewModel } from '../kit/definition.ts';
import { field } from '../kit/field.ts';
import { type Change, changedNode } from '../kit/judging.ts';
import { messageDisplayFrom } from '../kit/message-display.ts';
import { type Chain, finderOf, paymentIn } from './chain.ts';
import { isAttacking, type Message, type Miner, numberOf, shareOf } from './state.ts';
import { adoptionInWords, tipInWords } from './text.ts';

const stateOf = (node: Node): Miner['state'] => (node as Miner).state;

function paymentInWords(chain: Chain): string {
  const payment = paymentIn(chain);
  return payment ? `${payment.payee}, in block ${payment.height}` : 'nobody';
}

function keyEventText(event: RunEvent): string {
  const { was, is } = changedNode(event) as Change<Miner>;
  if (event.action?.kind !== 'fire') return `${is.id} ${adoptionInWords(was.state.chain, is.state.chain)}.`;
  const found = `finds ${tipInWords(is.state.chain)}`;
  if (isAttacking(is.state)) return `${is.id} secretly ${found}.`;
  return `${is.id} ${found}${isAttacking(was.state) ? ', and publishes its secret chain' : ''}.`;
}

function cellAt(chain: Chain, index: number): LogCell | undefined {
  const block = chain.at(index);
  return block && { index, epoch: numberOf(block.finder), finder: block.finder, text: block.payee || '–' };
}

const chainDisplay = (chain: Chain) => ({
  subject: chain.length,
  cells: [cellAt(chain, chain.length) ?? []].flat(),
  epoch: numberOf(finderOf(chain)),
  contents: `a chain that ends with ${tipInWords(chain)}`,
});

/** Whether the receiver has a chain of this length, or is due to get one before the message arrives. */
function comesTooLate(message: Envelope, { length }: Chain, world: World): boolean {
  const { chain, publicChain } = stateOf(nodeOf(world, message.to));
  return (
    (publicChain ?? chain).length >= length ||
    (world.inFlight as readonly Envelope<Message>[]).some(
      (other) =>
        other.to === message.to &&
        other.lost === '' &&
        other.body.type !== 'Payment' &&
        other.body.chain.length >= length &&
        endsBefore(other, message),
    )
  );
}

export const viewModel: OwnViewModel = {
  positionName: 'block',
  timerWords: { block: { label: 'Find a block', event: 'finds a block' } },
  nodeDisplay: ({ id }, { setup: { cluster, options } }) => ({
    badge: `${Math.round(100 * shareOf(id, cluster.ids, options))}% of the work`,
  }),
  messageDisplay: messageDisplayFrom<Message>({
    Payment: ({ payee }) => ({ glyph: '$', label: `Pay ${payee}`, tone: 'accent', contents: `to ${payee}` }),
    Block: ({ chain }) => ({ ...chainDisplay(chain), glyph: 'block' }),
    Relay: ({ chain }, message, world) => ({
      ...chainDisplay(chain),
      glyph: 'relay',
      isRedundant: comesTooLate(message, chain, world),
    }),
  }),
  log(node) {
    const { chain } = stateOf(node);
    return {
      first: 1,
      last: chain.length,
      commit: 0,
      applied: 0,
      cell: (index) => cellAt(chain, index),
    };
  },
  fields(node) {
    const { chain, payment, publicChain } = stateOf(node);
    return [
      field('height', chain.length, true, 'The number of blocks in its chain.'),
      field('payee', paymentInWords(chain), true, 'Who gets the coin, according to its chain.'),
      field(
        'confirmations',
        paymentIn(chain)?.confirmations ?? 0,
        true,
        'The payment’s block and those after it.',
      ),
      field(
        'first heard',
        payment || 'nobody',
        true,
        'Whom its next block pays, if its chain has no payment.',
      ),
      ...(publicChain
        ? [field('public height', publicChain.length, true, 'The length that it must exceed.')]
        : []),
    ];
  },
  keyEventText: (_, event) => keyEventText(event),
  commandInWords: (command) => `is asked to ${command}`,
};
