/** Finds the panels that a step asks for although its protocol has none, so that the figure silently leaves them out. */
import type { Protocol } from '../../../engine/protocol.ts';
import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import type { Lesson } from '../lesson.ts';
import type { Playback } from '../playback/playback.ts';
import { type Problem, problemAt } from '../problem.ts';

type OptionalPanel = keyof typeof HAS_PANEL;

const OPTIONAL = Object.keys(HAS_PANEL) as readonly OptionalPanel[];

export function missingPanels(
  { steps }: Lesson,
  protocol: Protocol,
  { stops, branch, beside }: Playback,
): readonly Problem[] {
  const isIn = (panel: OptionalPanel, step: number): boolean =>
    (beside !== undefined &&
      HAS_PANEL[panel](beside.protocol.viewModel, beside.branch.moments.at(-1)!.world)) ||
    stops.some(
      (stop) => stop.step === step && HAS_PANEL[panel](protocol.viewModel, branch.moments[stop.to]!.world),
    );
  return steps.flatMap(({ show, focus, line }, step) => {
    if (!stops.some((stop) => stop.step === step)) return [];
    const missing = OPTIONAL.filter(
      (panel) => (show.includes(panel) || focus === panel) && !isIn(panel, step),
    );
    return missing.map((panel) => {
      const others = [...OPTIONAL.filter((other) => isIn(other, step)), 'messages'];
      return problemAt(
        line,
        1,
        `${protocol.title} has no panel "${panel}", so it is left out`,
        `remove it, or choose from ${others.join(', ')}`,
      );
    });
  });
}
