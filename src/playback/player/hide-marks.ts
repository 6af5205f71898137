/** A protocol whose figures leave out the marks and properties that a lesson has not introduced yet. */
import type { Protocol } from '../../engine/protocol.ts';
import { displayName, type MessageDisplay, type ViewModel } from '../../engine/view-model.ts';
import { nodeOf } from '../../engine/world.ts';

const REPLIES: Partial<Record<MessageDisplay['shape'], string>> = { success: '✓ OK', refusal: '✕ Rejected' };

/** The comparisons in the logs: none while `fields` is hidden, and no outcome that names a hidden mark. */
function hideInComparison({ comparison }: Partial<ViewModel>, hidden: readonly string[]): Partial<ViewModel> {
  if (hidden.includes('fields')) return { comparison: () => undefined };
  if (!comparison) return {};
  return {
    comparison(...of) {
      const whole = comparison(...of);
      if (!whole?.outcome) return whole;
      const { outcome, ...rest } = whole;
      return outcome.mark !== undefined && hidden.includes(outcome.mark) ? rest : whole;
    },
  };
}

function hideIn(viewModel: ViewModel, hidden: readonly string[]): ViewModel {
  const { lazy } = viewModel;
  return {
    ...viewModel,
    ...hideInComparison(viewModel, hidden),
    ...(lazy && {
      lazy: {
        ...lazy,
        load: async () => {
          const loaded = await lazy.load();
          return { ...loaded, ...hideInComparison(loaded, hidden) };
        },
      },
    }),
    ...(hidden.includes('bound') && { faultBound: () => undefined }),
    hidden,
    pointers: (world) => viewModel.pointers(world).filter(({ kind }) => !hidden.includes(`${kind}Index`)),
    messageDisplay(message, world) {
      const display = viewModel.messageDisplay(message, world);
      // What a client asks and is told is the story itself, and no field of the protocol.
      const isClients = [message.from, message.to].some((id) => nodeOf(world, id).kind === 'client');
      return hidden.includes('fields') && !isClients && !display.cells?.length && /\d/.test(display.label)
        ? { ...display, label: REPLIES[display.shape] ?? displayName(viewModel, message.body.type) }
        : display;
    },
  };
}

/** Views cache by identity, so steps that hide the same marks share one copy. */
const copies = new WeakMap<Protocol, Map<string, Protocol>>();

export function hideMarks(protocol: Protocol, hidden: readonly string[] | undefined): Protocol {
  if (!hidden) return protocol;
  const known = copies.get(protocol) ?? new Map<string, Protocol>();
  const copy = known.get(hidden.join()) ?? { ...protocol, viewModel: hideIn(protocol.viewModel, hidden) };
  copies.set(protocol, known.set(hidden.join(), copy));
  return copy;
}
