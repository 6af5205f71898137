/** Follows the run on screen, to find out which experiment to suggest. What was tried before a Reset still counts. */
import { useEffect, useMemo, useRef, useState } from 'react';
import {
  afterSteps,
  NO_PROGRESS,
  type PromptProgress,
  promptsOf,
  skipped,
  stepsAt,
} from '../../playback/lab/prompts.ts';
import { keyEventsOf } from '../../simulator/timeline/key-events.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { isCustom, type Lab } from './open-lab.ts';

export interface ShownSuggestion {
  readonly text: string;
  readonly onAnother: () => void;
}

export function useSuggestion(lab: Lab): ShownSuggestion {
  const { protocol, scenario, player, start } = lab;
  const prompts = useMemo(() => promptsOf(protocol, scenario, isCustom(lab)), [protocol, scenario, lab]);
  const progress = useRef<PromptProgress>(NO_PROGRESS);
  const [counted] = useState(() => new WeakSet<Moment>());
  const [shown, setShown] = useState(0);
  useEffect(() => {
    const follow = (): void => {
      const [run, { index, runs }] = [player.run(), player.store.getState()];
      const { branch } = run;
      const from = runs.find((one) => one.branch.id === branch.forked?.branch)?.branch;
      const { events } = keyEventsOf({ protocol, branch, start, from, hidden: protocol.viewModel.hidden });
      const last = events.findLastIndex((event) => counted.has(branch.moments[event.index]!));
      for (const event of events.slice(last + 1).filter((one) => one.index <= index)) {
        counted.add(branch.moments[event.index]!);
        progress.current = afterSteps(prompts, progress.current, stepsAt(run, event));
        setShown(progress.current.shown);
      }
    };
    follow();
    return player.store.subscribe(follow);
  }, [protocol, player, start, prompts, counted]);
  const prompt = prompts[shown]!;
  return {
    text: typeof prompt === 'string' ? prompt : prompt.text,
    onAnother() {
      progress.current = skipped(prompts, progress.current);
      setShown(progress.current.shown);
    },
  };
}
