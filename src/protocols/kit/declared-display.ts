/** The part of a node's picture that follows from its facts. */
import type { NodeFacts } from '../../engine/facts.ts';
import type { NodeDisplay } from '../../engine/view-model.ts';

/** `word` is what the protocol calls an epoch. */
export function declaredDisplay({ role, leads, isElecting, epoch }: NodeFacts, word: string): NodeDisplay {
  const mark = leads ? 'crown' : isElecting ? 'question' : 'none';
  return epoch === undefined ? { role, mark } : { role, mark, epoch: { word, number: epoch } };
}
