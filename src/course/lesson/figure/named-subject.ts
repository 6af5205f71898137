/** Finds in a run what the lines of a figure name, and reports what is not there. */
import type { SlotValue } from '../../../engine/phrase.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { deletionsIn } from '../../../simulator/timeline/deletions.ts';
import { endOf, type MessageRecord, messagesUpTo, runStart } from '../../../simulator/timeline/messages.ts';
import type { Stretch } from '../../../simulator/timeline/schedule.ts';
import { emptySubject, type Subject, type NamedQuorum } from '../../../simulator/timeline/subject.ts';
import type { FigureLine } from './lines.ts';

interface SubjectSource extends Stretch {
  readonly world: World;
  readonly records: readonly MessageRecord[];
}

const nodesIn = (slot: SlotValue | undefined, { nodes }: World): readonly NodeId[] =>
  typeof slot === 'object'
    ? (slot as NodeId[])
    : nodes.filter(({ up }) => up || slot !== 'live').map(({ id }) => id);

/** The message type or timer among `known` that a line names, by its internal or its display name. */
function keyNamed(
  { args, fail }: FigureLine,
  known: readonly string[],
  what: string,
  { protocol }: SubjectSource,
): string | undefined {
  const word = args.word as string;
  const shown = (key: string): string => protocol.names[key] ?? key;
  const found = known.find((key) =>
    [key, shown(key)].some((name) => name.toLowerCase() === word.toLowerCase()),
  );
  const names = [...new Set(known.map(shown))];
  if (found === undefined)
    fail(
      `the run has had no ${what} "${word}" by this stop`,
      didYouMean(word, names) ?? `so far it has had: ${names.join(' ') || 'none'}`,
    );
  return found;
}

/** Undefined if the run has no message of the line's type. */
function recordsOfType(line: FigureLine, source: SubjectSource): readonly MessageRecord[] | undefined {
  if (/^messages?$/i.test(line.args.word as string)) return source.records;
  const type = keyNamed(
    line,
    source.records.map(({ message }) => message.body.type),
    'message',
    source,
  );
  return type === undefined ? undefined : source.records.filter(({ message }) => message.body.type === type);
}

/** On each link, the latest such message, the first that the stop touches, or the one with that number in the run. */
function messagesNamed(line: FigureLine, source: SubjectSource): readonly MessageRecord[] {
  const { args, kind, fail } = line;
  const records = recordsOfType(line, source);
  if (!records) return [];
  const found = nodesIn(args.from, source.world).flatMap((from) =>
    nodesIn(args.to, source.world).flatMap((to) => {
      const onLink = records.filter(({ message }) => message.from === from && message.to === to);
      if (kind === 'numbered') return onLink[(args.number as number) - 1] ?? [];
      return (
        (kind === 'first'
          ? onLink.find(({ ended }) => !ended || ended.index > source.from)
          : onLink.at(-1)) ?? []
      );
    }),
  );
  const [absent] = (['from', 'to'] as const).flatMap((end) =>
    (typeof args[end] === 'object' ? (args[end] as NodeId[]) : [])
      .filter((id) => !found.some(({ message }) => message[end] === id))
      .map((id) => ` ${end} ${id}`),
  );
  if (absent !== undefined || found.length === 0) {
    const links = new Set(records.map(({ message }) => `${message.from}->${message.to}`));
    fail(
      `there is no such message${absent ?? ''} by this stop`,
      `the run has sent it on: ${[...links].slice(-8).join(' ') || 'no link'}`,
    );
  }
  return found;
}

/** In a quorum each member must have done what the line says, and `count` says how many have. The receiver of the messages counts itself. */
function namedSet(
  line: FigureLine,
  members: readonly NodeId[],
  source: SubjectSource,
): NamedQuorum | undefined {
  const { args, kind, label, fail } = line;
  const isSent = 'word' in args;
  const records = isSent ? recordsOfType(line, source) : [];
  if (!records) return undefined;
  const indexAt = (id: NodeId): number | undefined => {
    const log = source.protocol.facts.log(nodeOf(source.world, id));
    for (let index = log?.first ?? 0; log && index <= log.last; index++) {
      const value = log.entry(index)?.value;
      if ((typeof value === 'string' ? value : JSON.stringify(value)) === args.text) return index;
    }
    return undefined;
  };
  const stores = (id: NodeId): boolean => indexAt(id) !== undefined;
  const isCommitted = (id: NodeId): boolean => {
    const { history } = source.branch.moments[source.to]!;
    const entry = source.protocol.commitment?.log(source.world, history).at(indexAt(id)!);
    return entry !== undefined && entry.value === args.text && !entry.lost;
  };
  const hasSent = (id: NodeId): boolean =>
    id === args.node || records.some(({ message }) => message.from === id && message.to === args.node);
  const done = members.filter(isSent ? hasSent : stores);
  const outsider = members.find((id) => !done.includes(id));
  if (kind === 'count' || outsider === undefined) {
    const kinds = members.map((id) => nodeOf(source.world, id).kind);
    const all = kind === 'count' ? members : source.world.nodes.filter((node) => kinds.includes(node.kind));
    const words = kind === 'count' && label?.includes('{}') === false ? `${label}: {}` : (label ?? '{}');
    return {
      members,
      label: words.replace('{}', `${done.length} of ${all.length}`),
      ...(kind === 'count'
        ? { isPartial: true }
        : !isSent && members.every(isCommitted) && { isCommitted: true }),
      ...(isSent && {
        messages: records.flatMap(({ message: { id, from, to } }) =>
          members.includes(from) && to === args.node ? id : [],
        ),
      }),
    };
  }
  const lack = isSent
    ? `has not sent ${args.word as string} to ${args.node as string}`
    : `does not store ${args.text as string}`;
  fail(`${outsider} ${lack} at this stop`, 'remove it from the quorum');
  return undefined;
}

function withLine(subject: Subject, line: FigureLine, source: SubjectSource): Partial<Subject> {
  const { args, label, fail } = line;
  const { protocol, branch, to, world } = source;
  const nodes = nodesIn(args.nodes, world);
  // A later line about the same message replaces an earlier one.
  const adding = (found: readonly MessageRecord[], words?: string): Subject['messages'] => [
    ...subject.messages.filter((one) => !found.some(({ message }) => message === one.message)),
    ...found.map((record) => ({ ...record, label: words })),
  ];
  switch (line.kind) {
    case 'nodes':
      return { nodes: [...subject.nodes, ...nodes.map((node) => ({ node, label }))] };
    case 'messages':
    case 'first':
    case 'numbered':
      return { messages: adding(messagesNamed(line, source), label) };
    case 'view': {
      const node = args.node as NodeId;
      const received = source.records.filter(
        ({ message, ended }) => message.to === node && ended && endOf(ended) === 'delivered',
      );
      const others = received.filter(
        (one) => !subject.messages.some(({ message }) => message === one.message),
      );
      return { observer: node, nodes: [...subject.nodes, { node, label }], messages: adding(others) };
    }
    case 'entries': {
      const indexes = args.numbers as readonly number[];
      const holders = nodes.filter((node) => {
        const log = protocol.facts.log(nodeOf(world, node));
        const missing = indexes.find(
          (index) => !log || index < log.first || index > log.last || !log.entry(index),
        );
        if (missing !== undefined && (log || typeof args.nodes === 'object'))
          fail(
            `${node} has no entry ${missing} at this stop`,
            log ? `its log ends at ${log.last}` : 'it keeps no log',
          );
        return missing === undefined;
      });
      return { entries: [...subject.entries, ...holders.map((node) => ({ node, indexes, label }))] };
    }
    case 'deleted': {
      const all = deletionsIn(protocol.facts, branch, 0, to);
      const found = nodes.flatMap((node) => {
        const deletion = all.find(({ before }) => before.id === node);
        if (!deletion)
          fail(
            `${node} has deleted no entry by this stop`,
            'move the figure below the action that deletes one',
          );
        return deletion ? { ...deletion, label } : [];
      });
      return { deletions: [...subject.deletions, ...found] };
    }
    case 'senders':
    case 'holders':
    case 'count':
      return { quorums: subject.quorums.concat(namedSet(line, nodes, source) ?? []) };
    case 'timer': {
      const past = branch.moments.slice(runStart(branch, to), to + 1);
      const found = nodes.flatMap((node) => {
        const known = past.flatMap((moment) => Object.keys(nodeOf(moment.world, node).timers));
        const name = keyNamed(line, known, `timer of ${node} called`, source);
        return name === undefined ? [] : { node, name, label };
      });
      return { timers: [...subject.timers, ...found] };
    }
    default:
      return {};
  }
}

export function namedSubject(lines: readonly FigureLine[], stretch: Stretch): Subject {
  const { branch, to } = stretch;
  const source = { ...stretch, world: branch.moments[to]!.world, records: messagesUpTo(branch, to) };
  const subject = { ...emptySubject(to), isNamed: true };
  for (const line of lines) Object.assign(subject, withLine(subject, line, source));
  return subject;
}
