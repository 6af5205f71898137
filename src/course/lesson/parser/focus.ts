/** `focus=logs`, with which an author names the main picture of a step, a stop or a question. */
import { didYouMean } from '../../../engine/spelling.ts';
import type { Block, Panel, Step } from '../lesson.ts';
import type { Picture } from '../picture.ts';
import type { Report } from '../problem.ts';
import type { Attribute } from './attributes.ts';
import { panelSpellings, pictureSpellings } from './spellings.ts';

/** The picture as a field to spread into an object. An invalid one is reported and omitted. */
export function focusField(
  written: Attribute | undefined,
  line: number,
  report: Report,
): { readonly focus?: Picture } {
  if (!written) return {};
  const { value, column } = written;
  const focus = pictureSpellings.idOf(value);
  if (focus) return { focus };
  const choices = `use one of: ${pictureSpellings.names.join(' ')}`;
  if (panelSpellings.idOf(value)) report(line, column, `"${value}" cannot be the main picture`, choices);
  else
    report(line, column, `unknown picture "${value}"`, didYouMean(value, pictureSpellings.names) ?? choices);
  return {};
}

interface Named {
  readonly line: number;
  readonly focus?: Picture | undefined;
}

const namedIn = (block: Block): readonly Named[] =>
  block.kind === 'prose'
    ? block.prose.map(({ focus, endLine = block.line }) => ({ focus, line: endLine }))
    : block.kind === 'predict' || block.kind === 'figure'
      ? [block]
      : [];

/** The step's panels. Without `show=` they are the ones that it focuses on; with it, a missing one is reported. */
export function panelsWithFocus(step: Step, report: Report): readonly Panel[] {
  const all = [step, ...step.blocks.flatMap(namedIn)];
  const named = all.flatMap(({ focus, line }) =>
    focus && focus !== 'network' && focus !== 'sequence' && focus !== 'argument' ? [{ focus, line }] : [],
  );
  // An empty list would have shown the fired rules as well.
  if (
    step.show.length === 0 &&
    all.some(({ focus = 'network' }) => focus !== 'network' && focus !== 'argument')
  )
    return ['network', ...new Set(named.map(({ focus }) => focus)), 'algorithm'];
  for (const { focus, line } of named) {
    // The reader can always switch to the logs or the ballots, so one stop may show them without a table at all the others.
    if (focus !== 'logs' && focus !== 'ledger' && !step.show.includes(focus))
      report(
        line,
        1,
        `the main picture is "${focus}", but the step does not show it`,
        `add ${focus} to show= in line ${step.line}`,
      );
  }
  return step.show;
}
