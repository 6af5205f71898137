/** Renders lesson prose. The tree contains no raw HTML, so it cannot run scripts. */
import { Fragment, type ReactElement, type ReactNode, useContext } from 'react';
import type { Inline, Prose } from '../../course/lesson/lesson.ts';
import { splitAtFirstSentence } from '../../playback/player/stop-cue.ts';
import { type Marks, useMarks } from '../../views/shared/subject/marks.ts';
import { TermsContext } from './LinkedTerms.tsx';
import { RichText } from './RichText.tsx';
import './untold.css';

/** A line of prose. */
export function InlineText({ text }: { readonly text: readonly Inline[] }): ReactElement {
  const marks = useMarks();
  const withTerms = useContext(TermsContext);
  return (
    <>
      {text.map(
        (piece, i) => withTerms?.(piece, (part) => inline(part, i, marks)) ?? inline(piece, i, marks),
      )}
    </>
  );
}

/** Highlights the node names that are also highlighted in the figure. Chrome’s translator would end the sentence at a `mark`. */
function marked(text: string, { nodes }: Marks): ReactNode {
  if (nodes.size === 0) return text;
  return text.split(new RegExp(`\\b(${[...nodes].join('|')})\\b`)).map((part, i) =>
    i % 2 === 1 ? (
      <span key={i} className="marked-text">
        {part}
      </span>
    ) : (
      part
    ),
  );
}

/** Short code and formulas stay on one line. Longer ones may wrap, so that they fit on a phone. */
const wrapping = (code: string) => (code.length <= 20 ? { whiteSpace: 'nowrap' } : undefined);

/** A formula, duration or message name in plain text: `2f + 1`, `20 ms`, `PRE-PREPARE`. */
const UNBREAKABLE =
  /\b((?:\d+[a-z]?|[a-z]′?)(?: [+−=≤≥<>] (?:\d+[a-z]?|[a-z]))+|\d+ ms|[A-Z]{3,}-[A-Z]{4,}s?)\b/;

function inline(piece: Inline, key: number, marks: Marks): ReactNode {
  switch (piece.kind) {
    case 'text':
      return (
        <Fragment key={key}>
          {piece.text.split(UNBREAKABLE).map((part, i) =>
            i % 2 === 1 ? (
              <span key={i} style={wrapping(part)}>
                {part}
              </span>
            ) : (
              marked(part, marks)
            ),
          )}
        </Fragment>
      );
    case 'code':
      return marks.texts.has(piece.text) ? (
        <span key={key} className="marked-text">
          <code style={wrapping(piece.text)}>{piece.text}</code>
        </span>
      ) : (
        <code key={key} style={wrapping(piece.text)}>
          {piece.text}
        </code>
      );
    case 'emphasis':
      return (
        <em key={key}>
          <InlineText text={piece.text} />
        </em>
      );
    case 'strong':
      return (
        <strong key={key}>
          <InlineText text={piece.text} />
        </strong>
      );
    case 'term':
      return <dfn key={key}>{piece.text}</dfn>;
    case 'link':
      return (
        <a
          key={key}
          className="rich-link"
          href={piece.href}
          {...(!piece.href.startsWith('#') && { target: '_blank', rel: 'noreferrer' })}
        >
          <InlineText text={piece.text} />
        </a>
      );
    default:
      return <RichText key={key} node={piece} Text={InlineText} Blocks={ProseView} />;
  }
}

interface ProseViewProps {
  readonly prose: Prose;
  /** The prose opens a stop, so all but its first sentence can wait for the picture to rest. */
  readonly isOpening?: boolean;
}

/** A sequence of passages. */
export function ProseView({ prose, isOpening }: ProseViewProps): ReactElement {
  return (
    <>
      {prose.map((passage, i) => {
        if (passage.kind === 'paragraph') {
          const [first, rest] = isOpening && i === 0 ? splitAtFirstSentence(passage.text) : [passage.text];
          return (
            <p key={i} data-opening={rest && ''}>
              <InlineText text={first} />
              {rest && (
                <span data-rest>
                  <InlineText text={rest} />
                </span>
              )}
            </p>
          );
        }
        if (passage.kind !== 'list')
          return <RichText key={i} node={passage} Text={InlineText} Blocks={ProseView} />;
        const opens = (isOpening && i === 0) || undefined;
        const items = passage.items.map((item, j) => (
          <li key={j} data-rest={j > 0 ? opens : undefined}>
            <InlineText text={item} />
            <ProseView prose={passage.nested?.[j] ?? []} />
          </li>
        ));
        return passage.ordered ? (
          <ol key={i} start={passage.start} className="points" data-opening={opens}>
            {items}
          </ol>
        ) : (
          <ul key={i} className="points" data-opening={opens}>
            {items}
          </ul>
        );
      })}
    </>
  );
}
