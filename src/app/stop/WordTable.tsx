/** A figure's table of words, in the text. */
import type { ReactElement } from 'react';
import { readTable } from '../../course/lesson/figure/table.ts';
import type { FigureBlock } from '../../course/lesson/lesson.ts';
import { TableRows } from '../../views/figures/table/View.tsx';

interface WordTableProps {
  readonly block: FigureBlock;
  /** A caption could answer an open question. */
  readonly hasCaption: boolean;
}

export function WordTable({ block, hasCaption }: WordTableProps): ReactElement {
  const caption = hasCaption && (block.caption ?? block.article);
  return (
    <table className="drawn-table word-table">
      {caption && <caption className="aside">{caption}</caption>}
      <TableRows table={readTable(block.lines)} firstEpoch={undefined} />
    </table>
  );
}
