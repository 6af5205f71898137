/** State of the lab's side column: the open panel and the model checker's mode. */
import { useState } from 'react';
import type { CheckerMode } from '../../parts/checker/CheckerColumn.tsx';
import type { LabStart } from '../../parts/checker/lab-start.ts';
import { beginWithout, suggestedGoalOf } from '../../parts/checker/suggested-goals.ts';
import type { LabPanel } from './LabColumn.tsx';
import type { CheckerSettings, Lab } from './open-lab.ts';

export interface LabPanels {
  readonly panel: LabPanel;
  readonly checker: CheckerSettings | undefined;
  readonly setChecker: (next: CheckerSettings) => void;
  readonly onPanel: (next: LabPanel) => void;
  readonly onChecker: (mode: CheckerMode) => void;
  /** The first game starts with a rule switched off, so that there is something to find. Later visits resume. */
  readonly onAdversary: () => void;
}

/** The checker keeps its mode and goal while another panel is open. */
export function useLabPanels(lab: Lab, place: LabStart): LabPanels {
  const { protocol, player } = lab;
  const [checker, setChecker] = useState(lab.checker);
  const [panel, setPanel] = useState<LabPanel>(
    lab.checker ? 'checker' : lab.origin || lab.tool === 'ask' ? 'ask' : 'events',
  );
  const onPanel = (next: LabPanel): void => {
    if (next === 'checker') setChecker((before) => before ?? { mode: 'find', goal: '' });
    if (next === 'ask') player.pause();
    setPanel(next);
  };
  const onChecker = (mode: CheckerMode): void => {
    player.pause();
    setChecker((before) => (before?.mode === mode ? before : { mode, goal: '' }));
    setPanel('checker');
  };
  const onAdversary = (): void => {
    const suggestion = checker ? undefined : suggestedGoalOf(protocol);
    if (!suggestion) onChecker('adversary');
    else {
      beginWithout(player, place, suggestion.rule);
      setChecker({ mode: 'adversary', goal: suggestion.property });
      setPanel('checker');
    }
  };
  return { panel, checker, setChecker, onPanel, onChecker, onAdversary };
}
