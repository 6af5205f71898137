/**
 * Serves protocols that were written before facts existed, and say what their states mean only by how they draw them.
 * This is the one module that derives meaning from display text. Whatever a protocol declares takes precedence.
 */
import { declares } from '../../engine/declarations.ts';
import type { RunEvent } from '../../engine/event.ts';
import { type KeyEventFinder, type StateFacts, type Commitment, entryAt } from '../../engine/facts.ts';
import type { KeyEvent } from '../../engine/key-event.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { ViewModel } from '../../engine/view-model.ts';
import type { ProtocolSpec } from './definition.ts';
import { changedNode } from './judging.ts';
import { decision, defaultKeyEvent } from './key-events.ts';

/** A key event in words, as `viewModel.headline` gave it up to 0.9.0. */
export interface Headline {
  readonly sign: 'leads' | 'falls' | 'settled' | 'refused' | 'progress';
  /** A few words: `S4 leads`. */
  readonly says: string;
  /** Further detail: `term 2, with 3 votes of 5`. */
  readonly more?: string;
  readonly epoch?: number;
}

export type HeadlineOf = (event: RunEvent, is: unknown, was: unknown) => Headline | undefined;

const KINDS = {
  leads: 'elected',
  falls: 'deposed',
  settled: 'decided',
  refused: 'refused',
  progress: 'prepared',
} as const;

/** The words stand in for the value and the reason, so that different headlines stay different events. */
function keyEventFrom({ sign, says, more, epoch }: Headline, { after }: RunEvent): KeyEvent {
  const [first = ''] = says.split(' ');
  const subject = first.replace(/(:|’s)$/, '');
  return {
    kind: KINDS[sign],
    ...(after.setup.cluster.index.has(subject) ? { subject, value: says } : { value: first }),
    because: `${says} ${more ?? ''}`,
    ...(epoch !== undefined && { epoch }),
  };
}

function sentenceOf({ says, more }: Headline): string {
  if (more === undefined) return `${says}.`;
  if (says.endsWith(' leads') || /^(in|by|with|at|from|through|first at) /.test(more))
    return `${says} ${more}.`;
  if (more.startsWith('and ')) return `${says}, ${more}.`;
  return more.split(' ').length > 3 ? `${says}: ${more}.` : `${says} (${more}).`;
}

/** A change in the main line of a node's card. */
function cardChange(viewModel: ViewModel, event: RunEvent): Headline | undefined {
  const { was, is } = changedNode(event) ?? {};
  if (!was || !is) return undefined;
  const [old, now] = [viewModel.nodeDisplay(was, event.before), viewModel.nodeDisplay(is, event.after)].map(
    ({ card = [] }) => (card.find(({ strong }) => strong) ?? card[0])?.text,
  );
  return now !== undefined && now !== old ? { sign: 'settled', says: `${is.id}: ${now}` } : undefined;
}

function stateFactsOf({ viewModel: own = {} }: ProtocolSpec, { facts, kinds }: Protocol): StateFacts {
  return {
    node(node, world) {
      const declared = facts.node(node, world);
      if (!own.nodeDisplay) return declared;
      const kind = kinds[node.kind]!;
      const { role, mark, epoch, decision: decided, badge } = own.nodeDisplay(node, world);
      const hasValues = kind.vote ?? kind.decision ?? kind.log;
      return {
        role: kind.role || role === undefined ? declared.role : role.split(' ', 1)[0]!,
        leads: kind.leads || !mark ? declared.leads : node.up && mark === 'crown',
        isElecting: kind.isElecting || !mark ? declared.isElecting : node.up && mark === 'question',
        epoch: kind.epoch ? declared.epoch : epoch?.number,
        vote: hasValues ? declared.vote : badge?.match(/\p{L}+/gu)?.at(-1),
        decision: kind.decision ? declared.decision : decided?.text,
      };
    },
    log(node) {
      const picture = kinds[node.kind]!.log ? undefined : own.log?.(node);
      if (!picture) return facts.log(node);
      const { first, last, commit: committed } = picture;
      return {
        first,
        last,
        committed,
        entry(index) {
          const cell = index < first || index > last ? undefined : picture.cell(index);
          return cell && { value: cell.text, epoch: cell.epoch, isConfiguration: cell.kind === 'members' };
        },
      };
    },
    quorums(node, world) {
      const tally = kinds[node.kind]!.quorums ? undefined : own.nodeDisplay?.(node, world).tally;
      return tally
        ? [{ ...tally, voters: world.setup.cluster.byKind.get(node.kind)! }]
        : facts.quorums(node, world);
    },
  };
}

/** A committed entry has the value of a log entry that is drawn like it. */
const commitmentFrom = (viewModel: ViewModel, facts: StateFacts): Commitment => ({
  log(world, history) {
    const decided = viewModel.decided!(world, history);
    return {
      through: decided.through,
      bySlot: world.nodes.some((node) => viewModel.log(node)?.bySlot),
      at(position) {
        const cell = decided.at(position);
        if (!cell) return undefined;
        const holder = world.nodes.find((node) => {
          const drawn = entryAt(facts.log(node), position) && viewModel.log(node)?.cell(position);
          return drawn?.text === cell.text || (drawn?.kind === 'noop' && cell.kind === 'noop');
        });
        return { ...cell, value: holder ? facts.log(holder)!.entry(position)!.value : cell.text };
      },
    };
  },
});

/** Fills the gaps in the facts of `protocol`, which was built from `spec`. */
export function withFactsFromViewModel(spec: ProtocolSpec, protocol: Protocol): Protocol {
  const { viewModel, kinds } = protocol;
  const facts = stateFactsOf(spec, protocol);
  const { headline } = (spec.viewModel ?? {}) as { readonly headline?: HeadlineOf };
  const isDeclared = (event: RunEvent): boolean => declares(kinds[changedNode(event)?.is.kind ?? ''] ?? {});
  const headlineOf: HeadlineOf = (event, is, was) => {
    if (spec.keyEvent) return undefined;
    if (headline) return headline.call(viewModel, event, is, was);
    return isDeclared(event) || decision(event, { facts, is, was })
      ? undefined
      : cardChange(viewModel, event);
  };
  const find: KeyEventFinder = (event, context) => {
    const told = headlineOf(event, context.is, context.was);
    if (told) return keyEventFrom(told, event);
    const found = headline ? undefined : (isDeclared(event) ? defaultKeyEvent : decision)(event, context);
    const { action } = event;
    return !found && action.kind === 'command' && viewModel.commandInWords?.(action.command)
      ? { kind: 'requested', subject: action.node, value: action.command }
      : found;
  };
  const { keyEvent = find, isRefusal } = spec;
  return {
    rotatesLeader: protocol.epoch === 'view',
    mainTimer: (world, node) => viewModel.nodeDisplay(node, world).timer,
    ...(viewModel.decided && { commitment: commitmentFrom(viewModel, facts) }),
    ...protocol,
    facts: {
      ...facts,
      isRefusal: (message, world) =>
        isRefusal?.(message) ?? viewModel.messageDisplay(message, world).shape === 'refusal',
      keyEvent: (event, is, was) => keyEvent(event, { facts, is, was }),
    },
    viewModel: {
      commandLabel: (command) =>
        `${viewModel.commandInWords?.(command)?.includes('propose') ? 'Propose' : 'Request'} ${command}`,
      ...viewModel,
      ...(viewModel.comparison && {
        comparison(...of) {
          const found = viewModel.comparison!(...of);
          if (!found?.outcome) return found;
          return { ...found, outcome: { mark: found.outcome.text.split(' ', 1)[0]!, ...found.outcome } };
        },
      }),
      keyEventText(key, event, is, was) {
        const told = headlineOf(event, is, was);
        return told ? sentenceOf(told) : viewModel.keyEventText?.(key, event, is, was);
      },
    },
  };
}
