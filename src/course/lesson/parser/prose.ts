/** Converts block-level Markdown to passages. */
import type { List, RootContent, Table } from 'mdast';
import type { ParseContext } from './context.ts';
import { reportMisnamed, reportUnclosed } from './fences.ts';
import { formulaOf, startOf, textOf } from './inline.ts';
import { type Inline, type Passage, plainProse, type Prose } from '../rich-text.ts';

/** Converts Markdown blocks, and reports those that a step cannot contain. */
export function passagesOf(nodes: readonly RootContent[], context: ParseContext): Prose {
  const { report, notice } = context;
  return nodes.flatMap((node): Prose => {
    switch (node.type) {
      case 'paragraph':
        if (
          node.children.some(
            (child) => child.type === 'text' && /\|\s*:?(-{2,}|[–—]+-*):?\s*\||^\|.*\|\n\|/.test(child.value),
          )
        )
          notice(
            ...startOf(node),
            'this table is shown as text',
            'write one row per line, and |---|---| under the header with one --- per column',
          );
        return [{ kind: 'paragraph', text: textOf(node.children, context) }];
      case 'list':
        return [listOf(node, context)];
      case 'table':
        return [tableOf(node, context)];
      case 'blockquote': {
        const prose = passagesOf(node.children, context);
        if (/\[!(speaker|ask|key)\]/i.test(plainProse(prose)))
          report(
            ...startOf(node),
            'a note cannot be inside a list or another quote',
            'put a blank line before it and remove its indentation',
          );
        return [{ kind: 'quote', prose }];
      }
      case 'code':
      case 'math':
        reportUnclosed(node, node.type === 'code', context);
        if (node.type === 'math' || node.lang === 'math') {
          const value = `${node.meta ?? ''}\n${node.value}`.trim();
          return [{ kind: 'paragraph', text: [formulaOf({ ...node, value }, true, context)] }];
        }
        reportMisnamed(node, context);
        return [{ kind: 'code', code: context.restoreImages(node.value) }];
      case 'definition':
        return [];
      case 'heading':
        report(...startOf(node), 'a heading cannot be inside a list or quote', 'start the line with ##');
        return [];
      default:
        report(
          ...startOf(node),
          'a horizontal rule does not start a step',
          'write ## and a title, or remove the rule',
        );
        return [];
    }
  });
}

function listOf(list: List, context: ParseContext): Passage {
  const items: Inline[][] = [];
  const nested: Passage[][] = [];
  for (const item of list.children) {
    const text: Inline[] = [];
    const rest: Passage[] = [];
    for (const passage of passagesOf(item.children, context)) {
      if (passage.kind !== 'paragraph' || rest.length > 0) rest.push(passage);
      else text.push(...(text.length > 0 ? [{ kind: 'text', text: ' ' } as const] : []), ...passage.text);
    }
    items.push(text);
    nested.push(rest);
  }
  const start = list.start ?? 1;
  return {
    kind: 'list',
    ordered: list.ordered ?? false,
    items,
    ...(start !== 1 && { start }),
    ...(nested.flat().length > 0 && { nested }),
  };
}

function tableOf(table: Table, context: ParseContext): Passage {
  const align = table.align ?? [];
  const rows = table.children.map((row) => {
    if (row.children.length > align.length)
      context.report(
        ...startOf(row),
        `this row has ${row.children.length} cells, but the table has ${align.length} columns`,
        'write \\| for a vertical bar inside a cell',
      );
    return row.children.map((cell) => textOf(cell.children, context));
  });
  return { kind: 'table', align, rows };
}
