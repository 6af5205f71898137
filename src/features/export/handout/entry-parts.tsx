/** Converts the entries of a section to parts, with the last passages before a figure beside it. */
import { Fragment, type ReactElement } from 'react';
import type { NoteBlock, Prediction, Prose } from '../../../course/lesson/lesson.ts';
import { ProseView } from '../../../app/stop/ProseView.tsx';
import { NOTE_LABELS } from '../../../app/stop/StepNotes.tsx';
import type { HandoutPart, PendingPart } from './part.tsx';
import type { HandoutEntry, FigureEntry } from './section.ts';
import { isTall, splitTall } from './tall-blocks.ts';

export interface Numbering {
  readonly question: (question: Prediction) => number;
  readonly nextFigure: () => number;
}

interface Layout {
  readonly numbering: Numbering;
  /** Whether speaker notes are printed. */
  readonly withNotes: boolean;
  readonly question: (question: Prediction) => readonly HandoutPart[];
  /** Keeps the parts on one sheet if they fit. */
  readonly isWhole?: boolean | undefined;
}

/** How many passages stand beside the figure that follows them. */
const BESIDE = 2;

export const PaperProse = ({ prose }: { readonly prose: Prose }): ReactElement => (
  <div className="paper-prose">
    <ProseView prose={prose} />
  </div>
);

export const KeyPoint = ({ prose }: { readonly prose: Prose }): ReactElement => (
  <div className="paper-key">
    <ProseView prose={prose} />
  </div>
);

const PaperNote = ({ note: { note, prose } }: { readonly note: NoteBlock }): ReactElement =>
  note === 'key' ? (
    <KeyPoint prose={prose} />
  ) : (
    <div className="paper-note">
      <h3>{NOTE_LABELS[note]}</h3>
      <ProseView prose={prose} />
    </div>
  );

function withFigure(
  parts: readonly PendingPart[],
  figure: FigureEntry,
  number: number,
  keepTogether: boolean,
): readonly PendingPart[] {
  const lastOther = parts.findLastIndex((part) => typeof part === 'function' || !part.isPassage);
  const first = Math.max(lastOther + 1, parts.length - BESIDE);
  const beside = parts.slice(first).filter((part) => typeof part !== 'function');
  const drawn = async (): Promise<HandoutPart> => {
    const drawing = await figure.draw();
    const node = (
      <>
        {beside.map((part, i) => (
          <Fragment key={i}>{part.node}</Fragment>
        ))}
        <p className="paper-caption">
          <i>
            Fig. {number}. {figure.caption}
          </i>
          {figure.isNarrated && ` ${drawing.narration}`}
        </p>
      </>
    );
    return { drawing, node, keepTogether };
  };
  return [...parts.slice(0, first), drawn];
}

export function entryParts(entries: readonly HandoutEntry[], layout: Layout): readonly PendingPart[] {
  const { numbering, withNotes, question, isWhole } = layout;
  return entries.reduce<readonly PendingPart[]>((parts, entry, i) => {
    const keepTogether = isWhole && entries.slice(i + 1).some(({ kind }) => kind !== 'note');
    switch (entry.kind) {
      case 'figure':
        return withFigure(parts, entry, numbering.nextFigure(), entries[i + 1]?.kind === 'predict');
      case 'page':
        return [...parts, async () => ({ keepTogether, node: <PaperProse prose={await entry.draw()} /> })];
      case 'predict':
        return [...parts, ...question(entry)];
      case 'prose':
        return [
          ...parts,
          ...splitTall(entry).map((one) => ({
            keepTogether: entry.heads ?? keepTogether,
            isPassage: !isTall(one),
            node: <PaperProse prose={one.prose} />,
          })),
        ];
      case 'note':
        return withNotes || entry.note !== 'speaker'
          ? [...parts, ...splitTall(entry).map((one) => ({ node: <PaperNote note={one} /> }))]
          : parts;
    }
  }, []);
}
