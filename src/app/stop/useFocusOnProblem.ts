/** Next turns into the button that gives the answer away, so a reader who pressed it by key is taken to the problem. */
import { useEffect } from 'react';
import { MAIN_BUTTON, OPEN_PROBLEM, takesFocus } from '../shell/focus.ts';

/** `problem` identifies the question or the challenge, and is false while none is open. */
export function useFocusOnProblem(problem: string | boolean): void {
  useEffect(() => {
    const target = document.querySelector<HTMLElement>(OPEN_PROBLEM);
    if (!problem || !target) return undefined;
    // A challenge is solved in the figure, but a question takes the reader out of it.
    const from = problem === true ? MAIN_BUTTON : `${MAIN_BUTTON}, .figure-main *`;
    if (document.querySelector(':focus-visible')?.matches(from)) takesFocus(target);
    // Space would otherwise count as Next.
    const keepSpace = (event: KeyboardEvent): void => {
      if (event.key !== ' ' || event.target !== target) return;
      event.preventDefault();
      event.stopPropagation();
    };
    target.addEventListener('keydown', keepSpace);
    return () => target.removeEventListener('keydown', keepSpace);
  }, [problem]);
}
