/** Determines a line's context without the parser, because the source may be incomplete. */

/** What a line is part of. */
export type LineContext =
  /** Between the two `---`; `under` is the key it is indented under. */
  | { readonly in: 'head'; readonly under: string | undefined }
  | { readonly in: 'heading' }
  /** The line that opens a block. */
  | { readonly in: 'fence' }
  | { readonly in: 'do' | 'check' | 'predict' | 'given' | 'figure' | 'task' }
  | { readonly in: 'note' }
  | { readonly in: 'prose' };

/** The front matter fields that completion needs. */
export interface FrontMatterFields {
  readonly protocol: string;
  readonly beside: string | undefined;
  /** Nodes and clients, by name. */
  readonly nodes: readonly string[];
}

const FENCE = /^\s{0,3}(`{3,}|~{3,})\s*(\w*)/;
const KINDS = ['do', 'check', 'predict', 'given', 'figure', 'task'] as const;

/** The index of the line that ends the front matter, or -1. */
const headEnd = (lines: readonly string[]): number =>
  lines[0]?.trim() === '---' ? lines.findIndex((line, i) => i > 0 && line.trim() === '---') : -1;

/** The context of line `at` (from 0). */
export function lineContextOf(lines: readonly string[], at: number): LineContext {
  const end = headEnd(lines);
  const inHead = lines[0]?.trim() === '---' && at > 0 && (end < 0 || at < end);
  if (inHead) return { in: 'head', under: keyOver(lines, at) };
  let open: string | undefined;
  for (let i = Math.max(end + 1, 0); i < at; i++) {
    const fence = FENCE.exec(lines[i] ?? '');
    if (!fence) continue;
    open = open === undefined ? (fence[2] ?? '') : undefined;
  }
  const line = lines[at] ?? '';
  if (open !== undefined && !FENCE.test(line)) {
    const kind = KINDS.find((known) => known === (open === 'challenge' ? 'task' : open));
    return { in: kind ?? 'prose' };
  }
  if (open === undefined && /^\s{0,3}(`{1,}|~{1,})/.test(line)) return { in: 'fence' };
  if (line.startsWith('##')) return { in: 'heading' };
  if (line.startsWith('>')) return { in: 'note' };
  return { in: 'prose' };
}

/** The nearest line (from 0) after which a paragraph can be added: in a step, outside blocks, and before the task. */
export function paragraphBreakAfter(lines: readonly string[], at: number): number {
  const task = lines.findIndex((line) => FENCE.exec(line)?.[2] === 'task');
  const last = (task > 0 ? task : lines.length) - 1;
  const from = Math.max(
    at,
    headEnd(lines),
    lines.findIndex((line) => line.startsWith('##')),
  );
  let isInBlock = false;
  for (let i = 0; i < last; i++) {
    if (FENCE.test(lines[i]!)) isInBlock = !isInBlock;
    if (i >= from && !isInBlock && (lines[i]!.trim() === '' || /^(\s*$|##)/.test(lines[i + 1]!))) return i;
  }
  return last;
}

/** The parent key of an indented front matter line. */
function keyOver(lines: readonly string[], at: number): string | undefined {
  if (!/^\s+/.test(lines[at] ?? '')) return undefined;
  for (let i = at - 1; i > 0; i--) {
    const key = /^(\w+):/.exec(lines[i] ?? '')?.[1];
    if (key !== undefined) return key;
  }
  return undefined;
}

/** Reads the front matter leniently. `usual` supplies the default nodes. */
export function frontMatterFieldsOf(
  lines: readonly string[],
  usual: readonly string[] = [],
): FrontMatterFields {
  const end = headEnd(lines);
  const head = lines[0]?.trim() === '---' ? lines.slice(1, end < 0 ? 40 : end) : [];
  const said = (key: string): string | undefined =>
    head.map((line) => new RegExp(`^\\s*${key}:\\s*(.+?)\\s*$`).exec(line)?.[1]).find(Boolean);
  const besideAt = head.findIndex((line) => line.startsWith('beside:'));
  const besideText = besideAt < 0 ? '' : head.slice(besideAt, besideAt + 8).join('\n');
  const nodes = namesIn(said('nodes'), 'S');
  return {
    protocol: /^protocol:\s*(\S+)/m.exec(head.join('\n'))?.[1] ?? 'raft',
    beside: /protocol:\s*([\w-]+)/.exec(besideText)?.[1],
    nodes: [...(nodes.length > 0 ? nodes : usual), ...namesIn(said('clients'), 'C')],
  };
}

/** Reads `[S1, S2]` or a count: 3 means S1, S2, S3. */
function namesIn(text: string | undefined, letter: string): readonly string[] {
  if (text === undefined) return [];
  if (/^\d{1,2}$/.test(text))
    return Array.from({ length: Math.min(Number(text), 30) }, (_, i) => `${letter}${i + 1}`);
  return (text.match(/[\p{L}_]+\d*/gu) ?? []).slice(0, 30);
}
