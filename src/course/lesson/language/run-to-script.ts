/** Converts a run to a lesson script, one line per action. */
import type { Action } from '../../../engine/action.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { findInFlight, type Message, type World } from '../../../engine/world.ts';
import { forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import { messageOf } from '../../../engine/words.ts';
import { SCRIPT_FORMS, type ScriptForm } from './actions.ts';
import { languageOf } from './script.ts';

export type LessonLines =
  | { readonly ok: true; readonly lines: readonly string[] }
  /** The language cannot express the action after moment `after`. */
  | { readonly ok: false; readonly after: number; readonly why: string };

/** Scripts can refer only to the oldest or newest message of a type on a link. */
function onLink({ inFlight }: World, { id, from, to, body }: Message): 'oldest' | 'newest' | undefined {
  const symmetric = inFlight
    .filter((flight) => flight.from === from && flight.to === to && flight.body.type === body.type)
    .map((flight) => flight.id);
  return Math.min(...symmetric) === id ? 'oldest' : Math.max(...symmetric) === id ? 'newest' : undefined;
}

/** Candidate lines for an action, simplest first. `lineFor` verifies them. */
function candidateLines(protocol: Protocol, world: World, action: Action): readonly string[] {
  const message = 'message' in action ? findInFlight(world, action.message) : undefined;
  return (
    (SCRIPT_FORMS[action.kind] as ScriptForm<Action>).lines?.(action, {
      message: message ? `${message.body.type} ${message.from} -> ${message.to}` : '',
      isNewest: message !== undefined && onLink(world, message) === 'newest',
      partitionLines: () => partitionLines(world),
      commandLines: (command, nodes) => protocolLines(protocol, command, nodes),
    }) ?? []
  );
}

/** All two-way partitions of a small cluster. */
function partitionLines({ setup }: World): readonly string[] {
  const { ids } = setup.cluster;
  if (ids.length > 8) return [];
  return Array.from({ length: 2 ** (ids.length - 1) - 1 }, (_, i) => {
    const side = (on: boolean): string => ids.filter((_id, n) => ((i + 1) >> n) % 2 === Number(on)).join(' ');
    return `partition ${side(false)} | ${side(true)}`;
  });
}

/** Candidate lines made by filling the protocol's verbs with parts of a command. */
function protocolLines({ verbs }: Protocol, command: string, nodes: readonly string[]): readonly string[] {
  const words = command.split(' ');
  const tails = words.map((_, i) => words.slice(i).join(' '));
  const texts = [...new Set([...tails, ...tails.map((tail) => tail.replace(/\?$/, ''))])];
  const orders = [nodes, [...nodes].reverse()];
  return verbs.flatMap(({ pattern }) =>
    orders.flatMap((order) =>
      texts.map((text) => {
        // Extra node slots are filled from the command text first.
        const slots = (pattern.match(/\{(\w+:)?nodes?\}/g) ?? []).length;
        const names = slots > order.length ? [...text.split(' '), ...order] : [...order];
        return pattern
          .replace(/(\w+)\|\w+/g, '$1')
          .replace(/\{(?:\w+:)?(\w+)\}/g, (_slot, type: string) =>
            type === 'node' || type === 'nodes' ? (names.shift() ?? '') : text,
          );
      }),
    ),
  );
}

/** A line that does exactly this at the end of a run, and nothing else; undefined if there is none. */
function lineFor(run: Run, action: Action): string | undefined {
  const { world } = latest(run);
  const scope = { nodes: world.setup.cluster.ids };
  const written = JSON.stringify(action.kind === 'lose' ? { ...action, kind: 'drop' } : action);
  return candidateLines(run.protocol, world, action).find((text) => {
    const line = languageOf(run.protocol).action(text, scope);
    if (!line.ok) return false;
    const tried = forkRun(run, latest(run).index, run.branch.id + 1);
    try {
      line.play(tried, latest(run).index);
    } catch (error) {
      return messageOf(error) === '';
    }
    const done = tried.branch.moments.slice(latest(run).index + 1);
    const [only] = done;
    if (done.length !== 1 || !only?.action) return false;
    const { action: did } = only;
    return isSame(did, action) || JSON.stringify(did) === written;
  });
}

const linksOf = (links: readonly (readonly string[])[]): string =>
  links
    .map((link) => link.join('>'))
    .sort()
    .join(' ');

/** Compares actions, ignoring the order of links. */
function isSame(a: Action, b: Action): boolean {
  if (a.kind === 'cut' && b.kind === 'cut') return linksOf(a.links) === linksOf(b.links);
  if (a.kind === 'slow' && b.kind === 'slow') return a.by === b.by && linksOf(a.links) === linksOf(b.links);
  if (a.kind === 'heal' && b.kind === 'heal') return linksOf(a.links ?? []) === linksOf(b.links ?? []);
  return JSON.stringify(a) === JSON.stringify(b);
}

/** A script that reproduces the run after moment `from`, except for timing. */
export function lessonLines(run: Run, from = 0): LessonLines {
  const lines: string[] = [];
  for (const { index, action } of run.branch.moments.slice(from + 1)) {
    if (!action || action.kind === 'wait') continue;
    const line = lineFor(forkRun(run, index - 1, run.branch.id + 1), action);
    if (line === undefined) return { ok: false, after: index - 1, why: action.kind };
    lines.push(line);
  }
  return { ok: true, lines };
}
