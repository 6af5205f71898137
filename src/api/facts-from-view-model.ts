/**
 * The defaults that a user's protocol gets from how it is drawn. This is the one module that derives meaning from display text.
 * Whatever a protocol declares takes precedence.
 */
import { declares } from '../engine/declarations.ts';
import type { RunEvent } from '../engine/event.ts';
import { type KeyEventFinder, type StateFacts, type Commitment, entryAt } from '../engine/facts.ts';
import type { Protocol } from '../engine/protocol.ts';
import type { ViewModel } from '../engine/view-model.ts';
import type { ProtocolSpec } from '../protocols/kit/definition.ts';
import { changedNode } from '../protocols/kit/judging.ts';
import { decision, defaultKeyEvent } from '../protocols/kit/key-events.ts';

/** A change in the main line of a node's card, such as `S1: role leader`. */
function cardChange(viewModel: ViewModel, event: RunEvent): string | undefined {
  const { was, is } = changedNode(event) ?? {};
  if (!was || !is) return undefined;
  const [old, now] = [viewModel.nodeDisplay(was, event.before), viewModel.nodeDisplay(is, event.after)].map(
    ({ card = [] }) => (card.find(({ strong }) => strong) ?? card[0])?.text,
  );
  return now !== undefined && now !== old ? `${is.id}: ${now}` : undefined;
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
  const isDeclared = (event: RunEvent): boolean => declares(kinds[changedNode(event)?.is.kind ?? ''] ?? {});
  const undeclaredChange = (event: RunEvent, is: unknown, was: unknown): string | undefined =>
    spec.keyEvent || isDeclared(event) || decision(event, { facts, is, was })
      ? undefined
      : cardChange(viewModel, event);
  const find: KeyEventFinder = (event, context) => {
    const change = undeclaredChange(event, context.is, context.was);
    // The words stand in for the value and the reason, so that different changes stay different events.
    if (change)
      return { kind: 'decided', subject: changedNode(event)!.is.id, value: change, because: change };
    const found = (isDeclared(event) ? defaultKeyEvent : decision)(event, context);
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
        const change = undeclaredChange(event, is, was);
        return change ? `${change}.` : viewModel.keyEventText?.(key, event, is, was);
      },
    },
  };
}
