import type { ComparedRun } from '../../../simulator/timeline/subject.ts';
import { defaultSubject } from './default-subject.ts';
import { type Marks, NO_MARKS } from './marks.ts';

/** The marks of a run that a figure simulates. If the figure names no message, the usual ones stay. */
export function runMarks(run: ComparedRun, hidesHints: boolean, isSequence: boolean): Marks {
  const { from, to, subject } = run;
  const usual = defaultSubject(run);
  return {
    nodes: new Set(subject.nodes.map(({ node }) => node)),
    texts: NO_MARKS.texts,
    step: { from, to },
    stop: { from, to },
    // A sequence diagram draws every message anyway.
    subject: isSequence || subject.messages.length > 0 ? subject : { ...subject, messages: usual.messages },
    hidesHints,
    hidesQuorums: true,
  };
}
