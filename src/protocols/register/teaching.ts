/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';

const OVERLAP =
  'Read and write quorums overlap, so waiting for one ensures that no read misses a completed write.';
const MISSED_WRITE =
  'It is safe for a replica to miss a write, because once the write completes, every read quorum includes a replica that received it.';

export const register: Teaching = {
  halted: 'No new write can complete',
  quorumFor: ' for a write',
  tolerance: MISSED_WRITE,
  mustWait: OVERLAP,
  rules: {
    'S.1': [
      'quorums-reading/algorithm',
      'One replica cannot know whether its value is the latest, so it reports the timestamp for the client to compare.',
    ],
    'S.2': [
      'quorums-reading/version',
      'The newer timestamp always wins at a replica, so a delayed message cannot undo a later write.',
    ],
    'C.1': [
      'quorums-reading/version',
      'Another client may have written in the meantime, so both a read and a write must first find the newest timestamp.',
    ],
    'C.2': [
      'quorums-whom/half',
      'Every read quorum overlaps every write quorum, so a quorum of replies includes a timestamp at least as new as that of any write completed earlier.',
    ],
    'C.3': [
      'quorums-reading/write-back',
      'An operation completes only once a write quorum holds its timestamp or a newer one, so no later read can return an older value.',
    ],
    'C.4': [
      'quorums-reading/algorithm',
      'A quorum must consist of different replicas that answer the current request, so a late or repeated reply does not count.',
    ],
    'C.5': [
      'quorums-whom/everybody',
      'A request or its reply may have been lost, and a replica that gets the same request twice is not harmed.',
    ],
  },
  lab: {
    scenarios: ['three', 'five'],
    prompts: [
      { text: 'Have a client read X. Why does a read also write?', steps: ['command client'] },
      {
        text: 'Crash one replica after another. When do operations stop completing?',
        steps: ['crash follower', 'crash follower'],
      },
    ],
  },
};

export const twoPhases: Teaching = {
  halted: 'No new write can complete',
  quorumFor: ' for a write',
  tolerance: MISSED_WRITE,
  mustWait: OVERLAP,
  isBlockedBy: ({ kind }) => kind === 'client',
  blocks: 'Only the writer can release the locks of its unfinished write.',
  rules: {
    'W.1': [
      'quorums-two-phases/may',
      'Any one replica may have missed a write, so every operation must hear from a quorum.',
    ],
    'W.2': [
      'quorums-two-phases/now',
      'Write quorums overlap, so the highest time that a quorum proposes is later than that of every write completed earlier.',
    ],
    'W.3': [
      'quorums-two-phases/now',
      'A write completes only once a write quorum has committed it, and every read quorum includes one of those replicas.',
    ],
    'W.4': [
      'quorums-two-phases/now',
      'Every read quorum overlaps every write quorum, so the latest of a quorum’s answers is at least as new as any write completed earlier.',
    ],
    'W.4a': [
      'quorums-two-phases/concurrent',
      'Once the clocks of a read quorum have reached the value’s time, every write that starts later gets a higher time.',
    ],
    'W.4i': [
      'quorums-two-phases/worst',
      'The writer alone decides whether its write commits, so it can always tell a replica that missed the outcome.',
    ],
    'W.6': [
      'quorums-two-phases/abort',
      'No replica has been told to commit, so aborting is safe, and it releases the locks on which readers may be waiting.',
    ],
    'W.7': [
      'quorums-two-phases/worst',
      'A request or its reply may have been lost, and a replica that gets the same request twice is not harmed.',
    ],
    'M.1': [
      'quorums-two-phases/may',
      'A replica proposes a time later than any that it has seen, so the write is ordered after those that the replica has committed.',
    ],
    'M.2': [
      'quorums-two-phases/concurrent',
      'Every replica applies committed writes in the order of their times, so concurrent writes leave the same value wherever they all arrive.',
    ],
    'M.3': [
      'quorums-two-phases/abort',
      'An aborted write will never be committed, so no reader needs to wait for it.',
    ],
    'M.4': [
      'quorums-two-phases/worst',
      'A pending write may already be committed elsewhere, so answering now could return an outdated value.',
    ],
    'M.4i': [
      'quorums-two-phases/worst',
      'A reader that asks again may be waiting for a Commit or Abort that was lost, so the replica asks the writer what it decided.',
    ],
    'M.5': [
      'quorums-two-phases/now',
      'No write is pending at this replica, so its value is the latest that it knows of.',
    ],
    'M.6': [
      'quorums-two-phases/abort',
      'The write has already ended, so locking the replica for it now would only hold up readers.',
    ],
    'M.7': [
      'quorums-two-phases/concurrent',
      'A write that starts after a read must get a higher time than the value that was read.',
    ],
  },
  lab: {
    scenarios: ['three', 'five'],
    prompts: [
      {
        text: 'Crash a client between the two phases of its write. What happens to its locks?',
        steps: ['crash client'],
      },
      {
        text: 'Crash one replica after another. When do writes stop completing?',
        steps: ['crash follower', 'crash follower'],
      },
    ],
  },
};
