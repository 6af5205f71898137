/** The less common kinds of lesson text. They are loaded on demand, with their styles. */
import type { ReactElement, ReactNode } from 'react';
import type { Inline, Passage, Prose } from '../../course/lesson/rich-text.ts';
import { fetched, ErrorBoundary } from '../../views/ui/lazy.tsx';
import './rich-text.css';

export const Formula = fetched(
  async () => (await import('./Formula.tsx')).Formula,
  <span aria-busy="true" />,
);

/** The renderers for nested content are passed in, because their module imports this one. */
interface RichTextProps {
  readonly node:
    | Exclude<Passage, { kind: 'paragraph' | 'list' }>
    | Exclude<Inline, { kind: 'text' | 'code' | 'emphasis' | 'strong' | 'term' | 'link' }>;
  readonly Text: (props: { readonly text: readonly Inline[] }) => ReactElement;
  readonly Blocks: (props: { readonly prose: Prose }) => ReactElement;
}

/** Wide blocks scroll, so the keyboard must be able to reach them. */
const scrollable = (label: string) => ({ tabIndex: 0, role: 'group', 'aria-label': label }) as const;

/** Renders one passage or inline element. */
export function RichText({ node, Text, Blocks }: RichTextProps): ReactNode {
  switch (node.kind) {
    case 'break':
      return <br />;
    case 'delete':
      return (
        <s>
          <Text text={node.text} />
        </s>
      );
    case 'rtl':
      return (
        <span className="rich-rtl" dir="rtl">
          <Text text={node.text} />
        </span>
      );
    case 'image':
      return (
        <img
          className="rich-image"
          src={node.src}
          alt={node.text}
          width={node.width}
          height={node.height}
          style={{ width: `min(${node.width}px, var(--image-height, 20em) * ${node.width / node.height})` }}
        />
      );
    case 'math':
      return (
        <span {...(node.display && { className: 'rich-block rich-formula', ...scrollable('Formula') })}>
          <ErrorBoundary instead={() => <code>{node.text}</code>}>
            <Formula tex={node.text} display={node.display} />
          </ErrorBoundary>
        </span>
      );
    case 'quote':
      return (
        <blockquote className="rich-quote">
          <Blocks prose={node.prose} />
        </blockquote>
      );
    case 'code':
      return (
        <div className="rich-block rich-code" {...scrollable('Code')}>
          <pre translate="no" dir="ltr">
            {node.code}
          </pre>
        </div>
      );
    case 'table': {
      const [header, ...body] = node.rows.map((cells, row) => {
        const Cell = row === 0 ? 'th' : 'td';
        return (
          <tr key={row}>
            {cells.map((cell, i) => (
              <Cell key={i} style={{ textAlign: node.align[i] ?? 'start' }}>
                <Text text={cell} />
              </Cell>
            ))}
          </tr>
        );
      });
      return (
        <div className="rich-block rich-table" {...scrollable('Table')}>
          <table>
            <thead>{header}</thead>
            <tbody>{body}</tbody>
          </table>
        </div>
      );
    }
  }
}
