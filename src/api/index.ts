/** The public API for protocol authors: what `import … from 'parley'` provides. See docs/reference/protocol-api.md. */
import type { Action } from '../engine/action.ts';
import { type NodeId, nodeOf as findNode, type World } from '../engine/world.ts';
import { defineProtocol as withDefaults } from '../protocols/kit/protocol.ts';
import { checkedKeyEvent, withCheckedDeclarations, checkedQuorum } from './checked-declarations.ts';
import { checkedViewModel } from './checked-view-model.ts';
import { withFactsFromViewModel } from './facts-from-view-model.ts';
import { validateDefinition } from './validate.ts';
import { formatObject } from './format.ts';
import { checkedInvariant } from './checked-invariant.ts';
import { withDeclarations } from './declared-view-model.ts';
import { handlerFields } from './handlers/fields.ts';
import { styledMessages } from './message-styles.ts';
import { ownLemmas } from './own-lemmas.ts';
import type { OwnLemma, ProtocolSpec } from '../protocols/kit/definition.ts';

export { type Effect, forget, note, send, set, start, sendSigned, stop } from '../engine/effect.ts';
export { kindFromHandlers } from './handlers/kind.ts';
export type { HandlerNode, Handlers, HandlerState } from './handlers/types.ts';
export type { KeyEvent } from '../engine/key-event.ts';
export type { Teaching } from '../engine/teaching.ts';
export type { StateModel } from '../protocols/kit/states/model.ts';
export { Log } from '../engine/log.ts';
export type { RunEvent, ViewModel } from '../engine/view-model.ts';
export type { History, Property } from '../engine/property.ts';
export type { Protocol, Scenario } from '../engine/protocol.ts';
export { atLeast, compare, type Procedure, pseudocodeFor } from '../engine/pseudocode.ts';
export { type Context, type Kind, type Rule, rulesFor } from '../engine/rule.ts';
export { Certificate } from '../engine/statements.ts';
export type { Node, Signed } from '../engine/world.ts';
export type {
  Invariant,
  OwnLemma as Lemma,
  ProtocolDefinition,
  StepOf,
  WorldOf,
} from '../protocols/kit/definition.ts';
export { changedNode, propertyOf } from '../protocols/kit/judging.ts';
export { claim, verb } from '../protocols/kit/phrases.ts';
export type { Action, NodeId, World };

/** Builds a protocol, with defaults for the optional parts. Throws an error that lists the definition's mistakes. */
export const defineProtocol: typeof withDefaults = (written) => {
  validateDefinition(written);
  const definition = {
    ...written,
    ...(written.keyEvent && { keyEvent: checkedKeyEvent(written.keyEvent) }),
    ...(written.viewModel && { viewModel: checkedViewModel(written.viewModel) }),
  };
  const properties = Object.fromEntries(
    Object.entries(definition.properties).map(([id, one]) => [
      id,
      'violation' in one ? checkedInvariant(id, one) : one,
    ]),
  );
  const kinds = Object.fromEntries(
    Object.entries(definition.kinds).map(([name, kind]) => [name, withCheckedDeclarations(name, kind)]),
  ) as typeof definition.kinds;
  const protocol = withDefaults({ formatObject, ...definition, kinds, properties });
  const spec = definition as unknown as ProtocolSpec;
  const viewModel = {
    ...withDeclarations(spec, protocol),
    fields: handlerFields(spec, protocol.viewModel),
    messageDisplay: spec.viewModel?.messageDisplay ?? styledMessages(protocol, spec.formatObject),
  };
  const quorum = protocol.quorum && checkedQuorum(protocol.quorum);
  const lemmas = definition.lemmas && ownLemmas(definition.lemmas as Record<string, OwnLemma>, spec.cite);
  return withFactsFromViewModel(spec, {
    ...protocol,
    viewModel,
    ...(lemmas && { lemmas }),
    ...(quorum && { quorum }),
  });
};

/** The action that submits a command to a node, for use in `requests`. */
export const command = (node: NodeId, text: string): Action => ({ kind: 'command', node, command: text });

/** The node with this id. Throws if there is none. */
export const nodeOf: <W extends World>(world: W, id: NodeId) => W['nodes'][number] = findNode;
