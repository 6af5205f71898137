/** A lesson has one run or two side by side. This reads the lines that act on them. */
import { act, forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import type { PhraseProblem, PhraseScope } from '../../../engine/phrase.ts';
import { languageOf, type PlayableLine } from './script.ts';

/** A run, and the moment from which its claims count events. */
export interface RunSide {
  readonly run: Run;
  since: number;
}

/** The main run, followed by the second one if there is one. */
export type Sides = readonly RunSide[];

/** An action that can be played on these runs or on branches of them. */
export interface SideAction {
  readonly ok: true;
  play(sides: Sides): void;
}

export const scopeOf = ({ run }: RunSide): PhraseScope => ({ nodes: latest(run).world.setup.cluster.ids });

/** Copies that can be continued without changing the originals. */
export const branchesOf = (sides: Sides): Sides =>
  sides.map(({ run, since }) => ({ run: forkRun(run, latest(run).index, run.branch.id + 1), since }));

/** The same problem, for text that starts `by` characters into the line. */
export const shifted = (problem: PhraseProblem, by: number): PhraseProblem => ({
  ...problem,
  column: problem.column + by,
});

export const SIDE_PREFIX = /^(beside|both):\s*/;

/** Reads a line once for each run that its prefix names. Without a prefix that is `side`. */
export function readOnSides<T extends { readonly ok: true }>(
  text: string,
  sides: Sides,
  side: number,
  read: (text: string, side: number) => T | PhraseProblem,
): { readonly ok: true; readonly each: readonly (readonly [T, side: number])[] } | PhraseProblem {
  const [prefix = '', which] = SIDE_PREFIX.exec(text) ?? [];
  if (which && sides.length < 2)
    return {
      ok: false,
      column: 1,
      message: 'there is no second run here',
      hint: 'add beside: to the front matter',
    };
  const each: [T, number][] = [];
  for (const one of which === 'both' ? [0, 1] : [which ? 1 : side]) {
    const found = read(text.slice(prefix.length), one);
    if (!found.ok) return shifted(found, prefix.length);
    each.push([found, one]);
  }
  return { ok: true, each };
}

/** Reads a line of a `do` or `given` block. */
export function readAction(
  kind: 'do' | 'given',
  text: string,
  sides: Sides,
  side = 0,
): SideAction | PhraseProblem {
  const found = readOnSides(text, sides, side, (rest, one) =>
    kind === 'given'
      ? readGiven(rest, scopeOf(sides[one]!).nodes)
      : languageOf(sides[one]!.run.protocol).action(rest, scopeOf(sides[one]!)),
  );
  if (!found.ok) return found;
  return {
    ok: true,
    play(on) {
      for (const [line, one] of found.each) line.play(on[one]!.run, on[one]!.since);
    },
  };
}

/** `S1 S2 …`: the first words are nodes, the rest is for the protocol to read. */
export function readGiven(text: string, nodes: readonly string[]): PlayableLine | PhraseProblem {
  const words = text.split(/\s+/);
  const first = words.findIndex((word) => !nodes.includes(word));
  const named = words.slice(0, first < 0 ? words.length : first);
  if (named.length === 0)
    return { ok: false, column: 1, message: `no node "${words[0] ?? ''}" in this lesson` };
  const state = words.slice(named.length).join(' ');
  return {
    ok: true,
    play(run) {
      for (const node of named) act(run, { kind: 'given', node, text: state });
    },
  };
}
