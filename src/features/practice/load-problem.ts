/** Loads a problem's protocol and generates the problem. */
import { useEffect, useState } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import { type KindId, problemKinds } from '../../course/lesson/course/problem-kinds.ts';
import { type GeneratedProblem, generateProblem } from './logic/generate.ts';
import { LoadError } from '../../views/ui/lazy.tsx';
import { loadWithFigure } from '../../app/course/loaded-lesson.ts';

export interface LoadedProblem {
  readonly problem: GeneratedProblem;
  readonly protocol: Protocol;
}

export async function loadProblem(kind: KindId, seed: number): Promise<LoadedProblem> {
  const protocol = await loadWithFigure(problemKinds[kind].protocol).catch(() => undefined);
  if (!protocol) throw new LoadError(kind);
  return { protocol, problem: generateProblem(kind, seed, protocol) };
}

/** Undefined while it loads. Errors go to the nearest error boundary. */
export function useProblem(kind: KindId, seed: number): LoadedProblem | undefined {
  const [loaded, setLoaded] = useState<LoadedProblem | Error>();
  useEffect(() => {
    loadProblem(kind, seed).then(setLoaded, setLoaded);
  }, [kind, seed]);
  if (loaded instanceof Error) throw loaded;
  return loaded;
}
