/** Puts the lecturer's own sentences into a step. */
import { emptyLecture } from '../../../../course/lecture/lecture.ts';
import type { PassageStop } from '../../../../course/lesson/passage-stops.ts';
import { shownWords } from '../../../../course/lecture/rewording.ts';
import { readSlideText } from '../../../../course/lecture/slide-text.ts';
import { type Inline, plain, plainProse, type Step } from '../../../../course/lesson/lesson.ts';

/** What would be a list or a heading in Markdown stays as it was typed. */
function inlineOf(markdown: string): readonly Inline[] {
  const { prose, problems } = readSlideText(markdown, emptyLecture(''));
  return prose[0]?.kind === 'paragraph' && problems.length === 0
    ? prose[0].text
    : [{ kind: 'text', text: markdown }];
}

/** A sentence becomes its stop's headline, and also replaces a passage that only repeats the headline. `stops` are all of the step's. */
export function rewordedStep(
  step: Step,
  stops: readonly PassageStop[],
  sentences: ReadonlyMap<string, string>,
): Step {
  const texts = stops
    .map(({ place }) => shownWords(sentences.get(place) ?? '').trim())
    .map((one) => (one ? inlineOf(one) : undefined));
  if (!texts.some(Boolean)) return step;
  return {
    ...step,
    headlines: texts.map((text, i) => text ?? step.headlines?.[i] ?? []),
    blocks: step.blocks.map((block, at) => {
      const i = stops.findIndex(({ blocks }) => at < blocks[1]);
      const [text, old] = [texts[i], plain(step.headlines?.[i] ?? [])];
      return text && block.kind === 'prose' && old !== '' && plainProse(block.prose) === old
        ? { ...block, prose: [{ ...block.prose[0], kind: 'paragraph', text }] }
        : block;
    }),
  };
}
