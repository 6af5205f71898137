/** The steps that carry every committed request into later views. */
import type { Breach, RecordedMessage } from '../../../engine/lemma.ts';
import { addedTo, arrivals, cited, firstBreach, tooFew } from '../../kit/lemma-helpers.ts';
import type { NewView, ViewChange } from '../state.ts';
import {
  assignment,
  entersView,
  matches,
  type PbftLemmas,
  type PbftStep,
  primaryIn,
  quorumIn,
  requestInWords,
  standing,
  votesFor,
} from './past.ts';

/** The NEW-VIEW messages on which the replica may be acting. A faulty primary can send several. */
function newViewsFor(step: PbftStep): readonly RecordedMessage<NewView>[] {
  const {
    node,
    after: { view },
    sentBy,
    receivedBy,
  } = step;
  const primary = primaryIn(step, view);
  return (primary === node ? sentBy : receivedBy)(node, 'NewView').filter(
    ({ from, body }) => from === primary && body.view === view,
  );
}

function whyInvalid(step: PbftStep, { view, reminder, stable, prepared }: ViewChange): string | undefined {
  if (view !== step.after.view) return `is for view ${view}`;
  if (reminder) return 'is only a reminder, without its certificates';
  if (stable && new Set(stable.by).size < quorumIn(step)) return `does not prove checkpoint ${stable.says.n}`;
  const unproven = prepared.find(
    ({ says, by }) => says.view >= view || new Set([...by, primaryIn(step, says.view)]).size < quorumIn(step),
  );
  return unproven && `has no valid certificate for ${assignment(unproven.says)}`;
}

function whyUnproven(step: PbftStep, { changes }: NewView): string | undefined {
  const signers = [...new Set(changes.map(({ by }) => by))];
  if (signers.length < quorumIn(step))
    return `it has VIEW-CHANGE messages from ${tooFew(signers, quorumIn(step))}`;
  return firstBreach(changes, ({ by, body }) => {
    const why = whyInvalid(step, body);
    return why && `${by}’s VIEW-CHANGE ${why}`;
  });
}

function whyNotImplied(
  { after: { view, orders, stable } }: PbftStep,
  { changes }: NewView,
): string | undefined {
  const settled = Math.max(0, ...changes.map(({ body }) => body.stable?.says.n ?? 0));
  if (stable < settled)
    return `it ignores checkpoint ${settled}, so the numbers up to it could be assigned again`;
  const shown = changes.flatMap(({ body }) => body.prepared.map(({ says }) => says));
  const latest = shown.filter((one) => !shown.some((other) => other.n === one.n && other.view > one.view));
  const lost = latest.find(
    (one) => one.n > stable && !orders.some((order) => matches(order, { ...one, view })),
  );
  if (lost) return `it drops ${assignment(lost)}, which was prepared and may be committed`;
  const extra = orders.find((order) => {
    const source = latest.find(({ n }) => n === order.n);
    return source
      ? !matches(order, { ...source, view })
      : order.n <= settled || order.view !== view || !order.request.noop;
  });
  return (
    extra &&
    `${requestInWords(extra.request)} at number ${extra.n} does not follow from the VIEW-CHANGE messages`
  );
}

/** A breach, unless one of the messages justifies entering the view. */
function wrongEntry(
  step: PbftStep,
  messages: readonly RecordedMessage<NewView>[],
  why: typeof whyUnproven,
): Breach | undefined {
  const reasons = messages.map(({ body }) => why(step, body));
  if (reasons.includes(undefined)) return undefined;
  const {
    node,
    after: { view },
    sentBy,
  } = step;
  return {
    says: `${node} enters view ${view}, but ${reasons[0] ?? `it has no NEW-VIEW from the primary ${primaryIn(step, view)}`}.`,
    evidence: cited(
      messages[0]?.body.changes.map(({ by, body }) =>
        sentBy(by, 'ViewChange').find((one) => one.body === body),
      ) ?? [],
      ({ from, body }) => `${from} sends a VIEW-CHANGE for view ${body.view}.`,
    ),
  };
}

export const viewLemmas: PbftLemmas = {
  'view-grows': {
    name: 'Views only grow',
    says: 'A replica never returns to an earlier view, or to the start of its own.',
    cite: 'Castro & Liskov 1999 §4.4',
    violation: ({ node, before, after }) =>
      after.view < before.view || (after.view === before.view && before.active && !after.active)
        ? `${node} goes back to the start of view ${after.view}, although ${standing(before)}.`
        : undefined,
  },

  'certificate-is-kept': {
    name: 'A certificate is kept',
    says: 'A replica keeps a prepared certificate until one from a later view, or a stable checkpoint, replaces it.',
    cite: 'Castro & Liskov 1999 §4.3, §4.5.1',
    violation(step) {
      const { node, before, after } = step;
      return firstBreach(addedTo(after.prepared, before.prepared), ({ says: order }) =>
        order.n <= after.stable ||
        after.prepared.some(({ says }) => says.n === order.n && says.view >= order.view)
          ? undefined
          : {
              says: `${node} discards its certificate for ${assignment(order)}, which a later view may need.`,
              evidence: arrivals(votesFor(step, 'Prepare', order), 'PREPARE'),
              index: order.n,
            },
      );
    },
  },

  'view-change-is-complete': {
    name: 'A VIEW-CHANGE is complete',
    says: 'A replica sends a VIEW-CHANGE only after leaving the earlier views, with its stable checkpoint and all that it has prepared since.',
    cite: 'Castro & Liskov 1999 §4.4, §4.5.1',
    violation(step) {
      const { node, after, sent } = step;
      const body = sent.find((one) => one.body.type === 'ViewChange')?.body;
      if (body?.type !== 'ViewChange' || body.reminder) return undefined;
      const sends = `${node} sends a VIEW-CHANGE for view ${body.view}`;
      if (after.view < body.view)
        return `${sends}, but ${standing(after)}, where it could still prepare requests.`;
      if ((body.stable?.says.n ?? 0) < after.stable)
        return `${sends} without its stable checkpoint ${after.stable}.`;
      const order = after.prepared.find(
        ({ says: { n, view } }) =>
          n > after.stable && !body.prepared.some(({ says }) => says.n === n && says.view >= view),
      )?.says;
      return (
        order && {
          says: `${sends} without its certificate for ${assignment(order)}.`,
          evidence: arrivals(votesFor(step, 'Prepare', order), 'PREPARE'),
          index: order.n,
        }
      );
    },
  },

  'new-view-has-quorum': {
    name: 'A new view has a quorum',
    says: 'A replica enters a view only on its primary’s NEW-VIEW, with valid VIEW-CHANGE messages for that view from a quorum.',
    cite: 'Castro & Liskov 1999 §4.4, §4.5.1',
    violation: (step) => (entersView(step) ? wrongEntry(step, newViewsFor(step), whyUnproven) : undefined),
  },

  'new-view-keeps-requests': {
    name: 'A new view keeps what may be committed',
    says: 'A view starts from the latest checkpoint in its VIEW-CHANGE messages, and gives each later number the request prepared in the highest view.',
    cite: 'Castro & Liskov 1999 §4.4, §4.5.1',
    violation: (step) =>
      entersView(step)
        ? wrongEntry(
            step,
            newViewsFor(step).filter(({ body }) => !whyUnproven(step, body)),
            whyNotImplied,
          )
        : undefined,
  },
};
