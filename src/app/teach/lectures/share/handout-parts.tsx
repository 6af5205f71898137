/** Converts a lecture to handout parts, with its questions numbered through and one answer key. */
import type { Block, Prose, Step } from '../../../../course/lesson/lesson.ts';
import { ProseView } from '../../../parts/stop/ProseView.tsx';
import type { Drawing } from '../../../parts/share/handout/figures.ts';
import type { HandoutPart } from '../../../parts/share/handout/part.tsx';
import { isSlideAt, type LoadedItem, totalSeconds } from '../content/load-items.ts';
import type { LoadedLecture } from '../content/load-lecture.ts';
import { answersProse, dataProse, promptsProse, statementProse } from '../content/problem-prose.ts';
import { itemParts } from './item-parts.tsx';

/** What a handout prints for an item: its figure, or its page as prose. */
export interface ItemPicture {
  readonly drawing?: Drawing;
  readonly page?: Prose;
}

function printedStep(loaded: LoadedItem, { page = [] }: ItemPicture): Step {
  const {
    step,
    prose,
    error,
    target: { problem },
  } = loaded;
  // Questions are numbered by identity, and a lecture may use a step twice.
  if (!isSlideAt(loaded, 0)) return { ...step, blocks: step.blocks.map((block) => ({ ...block })) };
  const passages: Prose = [
    ...(error === undefined ? [] : [{ kind: 'paragraph', text: [{ kind: 'text', text: error }] } as const]),
    ...page,
    ...prose,
    ...(problem ? [statementProse, dataProse, promptsProse].flatMap((part) => part(problem)) : []),
  ];
  const notes = step.blocks.filter((block) => block.kind === 'note' && block.note === 'speaker');
  return {
    ...step,
    blocks: [
      ...passages.map((passage, line): Block => ({ kind: 'prose', line, prose: [passage] })),
      ...loaded.questions,
      ...notes,
    ],
  };
}

export function lectureParts(
  { lecture, items, closing }: LoadedLecture,
  pictures: readonly ItemPicture[],
  notes: boolean,
): readonly HandoutPart[] {
  const lesson = {
    ...closing.target.lesson,
    title: lecture.title,
    minutes: Math.round(totalSeconds(items) / 60),
    steps: items.map((item, i) => printedStep(item, pictures[i]!)),
  };
  const protocols = new Set(
    items.filter((item) => !isSlideAt(item, 1)).map(({ target }) => target.protocol.title),
  );
  const solutions = items.flatMap(({ step, target: { problem } }, i) =>
    problem && !notes
      ? {
          key: `${step.id} solution`,
          node: (
            <>
              <h2 className="paper-step">
                Solution to {i + 1}: {step.title}
              </h2>
              <div className="paper-prose">
                <ProseView prose={answersProse(problem)} />
              </div>
            </>
          ),
        }
      : [],
  );
  return [
    ...itemParts(
      lesson,
      [...protocols].join(', ') || 'none',
      pictures.map(({ drawing }) => drawing),
      notes,
    ),
    ...solutions.map((part, i) => ({ ...part, first: i === 0 })),
  ];
}
