/** Checks a protocol's lemmas at every step of a run. */
import type { Action } from '../../engine/action.ts';
import type { RunEvent } from '../../engine/event.ts';
import type {
  Lemma,
  LemmaSet,
  Monitor,
  NodeStep,
  RecordedMessage,
  TurnPart,
  WrongStep,
} from '../../engine/lemma.ts';
import { crashed } from '../../engine/lifecycle.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { Trail } from '../../engine/trail.ts';
import { withNode } from '../../engine/transition.ts';
import { indexOf, type NodeId, type World } from '../../engine/world.ts';
import { act, type Run } from './run.ts';

const CAUSES: Partial<Record<Action['kind'], NodeStep['cause']>> = {
  deliver: 'message',
  fire: 'timer',
  command: 'command',
  crash: 'crash',
  restart: 'restart',
};

/** Everything that each node has sent, or received: by the index of the node, and then by type. */
type MessageTrails = readonly ReadonlyMap<string, Trail<RecordedMessage>>[];

const recordedIn = (record: MessageTrails, node: number, type: string): Trail<RecordedMessage> =>
  record[node]!.get(type) ?? Trail.EMPTY;

function withMessages(
  record: MessageTrails,
  node: number,
  at: number,
  messages: readonly Omit<RecordedMessage, 'at'>[],
): MessageTrails {
  if (messages.length === 0) return record;
  const byType = new Map(record[node]);
  for (const { from, to, body, sentAt } of messages) {
    const earlier: Trail<RecordedMessage> = byType.get(body.type) ?? Trail.EMPTY;
    byType.set(body.type, earlier.with({ at, from, to, body, sentAt }));
  }
  return record.with(node, byType);
}

interface Progress {
  readonly history: unknown;
  readonly sent: MessageTrails;
  readonly received: MessageTrails;
  readonly wrong: readonly WrongStep[];
}

/** Proofs start from the initial state, and allow a fixed set of Byzantine nodes of a limited size. */
function leavesAssumptions({ tolerates }: Protocol, { action, message, after }: RunEvent): boolean {
  if (action.kind === 'tamper') return !(message!.from in after.byzantine);
  if (action.kind === 'turn') return action.way === '' || hasTooManyByzantine(tolerates, after);
  return action.kind === 'given';
}

function hasTooManyByzantine(tolerates: Protocol['tolerates'], { nodes, byzantine, setup }: World): boolean {
  const faulty = nodes.filter(({ id }) => id in byzantine);
  return tolerates
    ? faulty.filter(({ kind }) => kind !== 'client').length > tolerates(setup)
    : faulty.length > 0;
}

const lemmaLists = new WeakMap<LemmaSet, readonly (readonly [string, Lemma<unknown>['violation']])[]>();

function judged(lemmas: LemmaSet, step: NodeStep, was: Progress): Pick<Progress, 'history' | 'wrong'> {
  const observation = lemmas.observe(step, was.history);
  if (observation === undefined) return was;
  const history = lemmas.next(was.history, observation);
  let { wrong } = was;
  if (!lemmaLists.has(lemmas))
    lemmaLists.set(
      lemmas,
      Object.entries(lemmas.all).map(([id, { violation }]) => [id, violation]),
    );
  for (const [lemma, violation] of lemmaLists.get(lemmas)!) {
    const found = violation(observation, history, was.history);
    if (!found || wrong.some((one) => one.lemma === lemma)) continue;
    const breach = typeof found === 'string' ? { says: found } : found;
    const evidence = (breach.evidence ?? []).filter(({ at }) => at < step.at).sort((a, b) => a.at - b.at);
    wrong = [...wrong, { ...breach, lemma, at: step.at, node: step.node, evidence }];
    // Later lemmas may rely on this one.
    break;
  }
  return { history, wrong };
}

class LemmaMonitor implements Monitor {
  readonly wrong: readonly WrongStep[];
  readonly applies: boolean;
  private readonly protocol: Protocol;
  private readonly progress: Progress;

  constructor(protocol: Protocol, progress: Progress, applies: boolean) {
    this.protocol = protocol;
    this.progress = progress;
    this.wrong = progress.wrong;
    this.applies = applies;
  }

  next(event: RunEvent, parts: readonly TurnPart[] | undefined, at: number): Monitor {
    const { protocol } = this;
    const { action, message, after } = event;
    if (action.kind === 'again') return startMonitor(protocol, after, at);
    if (!this.applies) return this;
    if (leavesAssumptions(protocol, event)) return new LemmaMonitor(protocol, this.progress, false);
    const id = 'node' in action ? action.node : message?.to;
    if (id === undefined || id in after.byzantine || (!parts && action.kind !== 'crash')) return this;
    let { progress } = this;
    const index = indexOf(after.setup.cluster, id);
    let before = event.before.nodes[index]!.state;
    let cause = CAUSES[action.kind]!;
    try {
      for (const part of parts ?? [{ state: after.nodes[index]!.state, sent: [], kept: [] }]) {
        progress = this.afterStep(progress, event, part, { at, node: id, cause, before });
        before = part.state;
        cause = 'condition';
      }
    } catch (error) {
      // A lemma may assume that all earlier steps were right.
      if (progress.wrong.length === 0) throw error;
      return new LemmaMonitor(protocol, progress, false);
    }
    return new LemmaMonitor(protocol, progress, true);
  }

  private afterStep(
    was: Progress,
    { after: world, message }: RunEvent,
    part: TurnPart,
    { at, node, cause, before }: Pick<NodeStep, 'at' | 'node' | 'cause' | 'before'>,
  ): Progress {
    const { protocol } = this;
    const { cluster } = world.setup;
    const index = indexOf(cluster, node);
    const incoming = cause === 'message' ? message : undefined;
    const kept = part.kept.map((body) => ({ from: node, to: node, body, sentAt: world.now }));
    const sent = withMessages(was.sent, index, at, kept.length > 0 ? [...part.sent, ...kept] : part.sent);
    const received = incoming ? withMessages(was.received, index, at, [incoming]) : was.received;
    let saved: unknown;
    const step = {
      at,
      node,
      kind: cluster.kinds[index]!,
      cause,
      before,
      after: part.state,
      received: incoming,
      sent: part.sent,
      world,
      saved() {
        return (saved ??= crashed(
          protocol,
          withNode(world, { ...world.nodes[index]!, state: part.state }),
          node,
        ).state);
      },
      sentBy(id: NodeId, type: string) {
        return recordedIn(sent, indexOf(cluster, id), type);
      },
      receivedBy(id: NodeId, type: string) {
        return recordedIn(received, indexOf(cluster, id), type);
      },
    } as NodeStep;
    const { history, wrong } = judged(protocol.lemmas!, step, was);
    return { history, wrong, sent, received };
  }
}

function startMonitor(protocol: Protocol, world: World, at: number): Monitor {
  const nothing: MessageTrails = world.nodes.map(() => new Map());
  const sent = world.inFlight.reduce(
    (record, message) => withMessages(record, indexOf(world.setup.cluster, message.from), at, [message]),
    nothing,
  );
  return new LemmaMonitor(
    protocol,
    { history: protocol.lemmas!.start(world), sent, received: nothing, wrong: [] },
    !hasTooManyByzantine(protocol.tolerates, world),
  );
}

/** The same run with a `monitor` at each moment, and at all that follow from them. It needs a protocol with lemmas. */
export function monitored(run: Run): Run {
  const { protocol, branch } = run;
  const [first, ...rest] = branch.moments;
  if (!protocol.lemmas || first!.monitor) return run;
  const moments = [{ ...first!, monitor: startMonitor(protocol, first!.world, 0) }];
  const copy: Run = { protocol, branch: { ...branch, moments } };
  for (const { action, by, world } of rest) act(copy, action!, by, world.now);
  return copy;
}

/** The protocol with its lemmas, if it has any. Only such a copy records the steps that they need. */
export const withLemmas = async (protocol: Protocol): Promise<Protocol> =>
  protocol.importLemmas && !protocol.lemmas
    ? { ...protocol, lemmas: (await protocol.importLemmas()).lemmas }
    : protocol;
