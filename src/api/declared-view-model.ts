/** Draws the vote, the decision and the log that a user's node kinds declare. */
import { declares, type Value } from '../engine/declarations.ts';
import type { Protocol } from '../engine/protocol.ts';
import type { LogDisplay, NodeDisplay, ViewModel } from '../engine/view-model.ts';
import type { Node, World } from '../engine/world.ts';
import { declaredDisplay, declaredLog } from '../protocols/kit/declared-display.ts';
import type { ProtocolSpec } from '../protocols/kit/definition.ts';
import { formatObject } from './format.ts';

/** Whatever the definition's own view model says takes precedence. */
export function withDeclarations(
  spec: ProtocolSpec,
  { kinds, facts, epoch, viewModel }: Protocol,
): ViewModel {
  if (!Object.values(kinds).some(declares)) return viewModel;
  const { viewModel: own = {}, formatObject: format = formatObject } = spec;
  const textOf = (value: Value): string =>
    typeof value === 'object' ? (value ? format(value) : '') : String(value ?? '');

  function nodeDisplay(node: Node, world: World): NodeDisplay {
    if (!declares(kinds[node.kind]!)) return viewModel.nodeDisplay(node, world);
    const declared = facts.node(node, world);
    const [decision, vote] = [textOf(declared.decision), textOf(declared.vote)];
    return {
      ...declaredDisplay(declared, epoch),
      ...(declared.role.toLowerCase() === 'client' && { mark: 'client' }),
      ...(decision
        ? { decision: { text: decision, tone: 'ok' }, badge: `decided ${decision}` }
        : vote && { badge: `voted ${vote}` }),
      ...own.nodeDisplay?.(node, world),
    };
  }

  function log(node: Node): LogDisplay | undefined {
    const declared = facts.log(node);
    return declared && declaredLog(declared, (_, { value }) => ({ text: textOf(value) }));
  }

  // Rounds usually count from 0. In a log, however, 0 stands for an entry that has no epoch.
  const firstEpoch =
    own.firstEpoch ?? (own.nodeDisplay || own.log || Object.values(kinds).some((kind) => kind.log) ? 1 : 0);
  return { ...viewModel, firstEpoch, nodeDisplay, log: own.log ?? log };
}
