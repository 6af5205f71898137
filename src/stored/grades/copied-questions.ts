/**
 * In 1.3.0, the editor replaced a lecture's passage with an own lesson, and so renamed its questions: `LESSON/QUESTION` became
 * `own-LESSON/QUESTION`, or `own-my-DEMO/QUESTION` for a demonstration. Saved work has both names for one question.
 */

/** The lesson that each demonstration of 1.3.0 was taken from. */
const DEMO_SOURCES: Readonly<Record<string, string>> = {
  'same-order': 'same-order',
  'slow-or-crashed': 'dead-or-slow',
  majorities: 'quorums-whom',
  cap: 'quorums-cap',
  'raft-election': 'raft-one-leader',
  'split-vote': 'raft-one-leader',
  'raft-commit': 'raft-replication',
  'log-repair': 'raft-log-repair',
  'election-restriction': 'raft-best-leader',
  'figure-8': 'raft-figure-8',
  'client-retry': 'raft-clients',
  'joint-consensus': 'raft-membership',
  'paxos-phases': 'paxos-four-phases',
  'adopting-a-value': 'paxos-four-phases',
  'dueling-proposers': 'paxos-duel',
  'multi-paxos': 'paxos-multi',
  'vr-normal-case': 'vr-primary',
  'vr-view-change': 'vr-primary-fails',
  'two-phase-commit': 'two-phase-commit-blocks',
  'three-generals': 'generals-camp',
  'four-generals': 'generals-camp',
  'signed-orders': 'generals-signed',
  'lying-primary': 'pbft-overlap',
  'pbft-phases': 'pbft-three-phases',
  'pbft-view-change': 'pbft-new-view',
};

/** The name that a question had before it was copied. */
export const originalQuestion = (name: string): string =>
  name.replace(/^own-(my-)?([^/]+)/, (_, my: string | undefined, id: string) =>
    my && Object.hasOwn(DEMO_SOURCES, id) ? DEMO_SOURCES[id]! : `${my ?? ''}${id}`,
  );

/** The other names under which an answer to this question may be saved. One that is `asked` too is a question of its own. */
export function copiedNames(name: string, asked: readonly { readonly name: string }[]): readonly string[] {
  const original = originalQuestion(name);
  const [lesson, question] = original.split('/');
  const demos = Object.keys(DEMO_SOURCES).filter((demo) => DEMO_SOURCES[demo] === lesson);
  return [original, `own-${original}`, ...demos.map((demo) => `own-my-${demo}/${question!}`)].filter(
    (other) => other !== name && asked.every((one) => one.name !== other),
  );
}
