/** The steps that make checkpoints, states and replies follow from the committed requests. */
import { sameContent } from '../../../engine/fingerprint.ts';
import type { NodeId } from '../../../engine/world.ts';
import { cited, firstBreach, tooFew } from '../../kit/lemma-helpers.ts';
import { answerTo, execution } from '../../kit/machine.ts';
import { wrongExecution, wrongReply, wrongState } from '../../kit/reference-execution.ts';
import type { EarlyReply } from '../state.ts';
import { assignment, isIn, type PbftLemmas, type PbftStep, quorumIn } from './past.ts';

function whyTooEarly(
  { node, after, receivedBy }: PbftStep,
  client: NodeId,
  { seq, view, response }: EarlyReply,
): string | undefined {
  const open = after.prepared.map(({ says }) => says).filter(({ n }) => n > after.executed);
  const unlessResult = (result: string): string | undefined =>
    result === response ? undefined : `its state gives “${result}”`;
  const read = receivedBy(node, 'Read').find(({ body }) => body.client === client && body.seq === seq);
  const next = open.find((order) => order.n === after.executed + 1 && order.view === view)?.request;
  if (next?.client === client && next.seq === seq && isIn(after, view))
    return unlessResult(execution(next, after, true).response);
  if (!read)
    return `it has not prepared that request in its current view at its next number, ${after.executed + 1}`;
  return open[0]
    ? `it has yet to execute ${assignment(open[0])}, which a client may have seen complete`
    : unlessResult(answerTo(read.body.command, after.machine));
}

export const serviceLemmas: PbftLemmas = {
  'stable-has-proof': {
    name: 'A stable checkpoint has a proof',
    says: 'The low water mark only rises, and only to a checkpoint for which a quorum has signed the same state.',
    cite: 'Castro & Liskov 1999 §4.3',
    violation(step) {
      const {
        node,
        before,
        after: { stable, proof },
        world,
        sentBy,
      } = step;
      if (stable === before.stable && proof === before.proof) return undefined;
      if (stable < before.stable)
        return `${node} goes back from checkpoint ${before.stable} to checkpoint ${stable}.`;
      if (proof?.says.n !== stable)
        return `${node} takes checkpoint ${stable} to be stable without keeping its proof.`;
      const signed = proof.by.flatMap(
        (id) => sentBy(id, 'Checkpoint').find(({ body }) => sameContent(body, proof.says)) ?? [],
      );
      const signers = [...new Set(proof.by)].filter(
        (id) => id in world.byzantine || signed.some(({ from }) => from === id),
      );
      if (signers.length >= quorumIn(step)) return undefined;
      return {
        says: `${node} takes checkpoint ${stable} to be stable, but has signatures for that state from ${tooFew(signers, quorumIn(step))}.`,
        evidence: cited(signed, ({ from }) => `${from} signs checkpoint ${stable}.`),
        index: stable,
      };
    },
  },

  'state-follows-log': {
    name: 'The state follows the log',
    says: 'A replica’s state and checkpoints are the result of executing the committed requests in order, each once.',
    cite: 'Castro & Liskov 1999 §4.2, §4.3',
    violation(step, is) {
      const {
        node,
        before,
        after: { executed, stable, committed },
        sent,
      } = step;
      if (executed < before.executed)
        return `${node} sets its state back from number ${before.executed} to number ${executed}.`;
      if (executed < stable)
        return `${node} has discarded its log through checkpoint ${stable}, but its state is still that of number ${executed}.`;
      for (let index = Math.max(before.executed, stable) + 1; index <= executed; index++)
        if (![...before.committed, ...committed].some(({ n }) => n === index))
          return {
            says: `${node} executes through number ${executed}, but has not committed number ${index}.`,
            index,
          };
      return (
        wrongExecution(step, is) ??
        firstBreach(sent, ({ body }) =>
          body.type === 'Checkpoint'
            ? wrongState(is.reference, `${node}’s checkpoint`, body.n, body.state)
            : undefined,
        )
      );
    },
  },

  'reply-follows-execution': {
    name: 'A reply follows the execution',
    says: 'A replica sends a final reply only after executing the request, and with the result that it had.',
    cite: 'Castro & Liskov 1999 §4.1, §4.2',
    violation: ({ node, after, sent }) =>
      firstBreach(sent, ({ to, body }) =>
        body.type === 'ClientReply' ? wrongReply(node, after, to, body) : undefined,
      ),
  },

  'early-reply-is-prepared': {
    name: 'An early reply covers what is prepared',
    says: 'A tentative reply is for the next request, prepared in the current view. A read waits until all prepared requests are executed.',
    cite: 'Castro & Liskov 1999 §5.1',
    violation: (step) =>
      firstBreach(step.sent, ({ to, body }) => {
        // A faulty client can give several requests one timestamp, and is promised nothing.
        if (body.type !== 'EarlyReply' || to in step.world.byzantine) return undefined;
        const why = whyTooEarly(step, to, body);
        return (
          why &&
          `${step.node} answers request ${body.seq} of ${to} early with “${body.response}”, but ${why}.`
        );
      }),
  },
};
