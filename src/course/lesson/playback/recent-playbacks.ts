/** Opening an older link needs a lesson's run twice, and a handout or a lecture needs it once for each of its parts. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Branch } from '../../../simulator/timeline/timeline.ts';
import type { Lesson } from '../lesson.ts';
import { type Playback, playLesson } from './playback.ts';

type Inputs = readonly [lesson: Lesson, protocol: Protocol, beside: Protocol | undefined];

/** Enough for a lesson, an earlier edition and one more. */
const KEPT = 3;

/** The most recently used comes first. */
let recent: readonly { readonly inputs: Inputs; readonly playback: Playback }[] = [];

const copyOf = (branch: Branch): Branch => ({ ...branch, moments: branch.moments.slice() });

/** Like `playLesson`, but reuses a recent result. The caller gets branches of its own, which it may extend. */
export function playbackOf(...inputs: Inputs): Playback {
  const entry = recent.find((one) => one.inputs.every((input, i) => input === inputs[i])) ?? {
    inputs,
    playback: playLesson(...inputs),
  };
  recent = [entry, ...recent.filter((one) => one !== entry)].slice(0, KEPT);
  const { branch, beside } = entry.playback;
  return {
    ...entry.playback,
    branch: copyOf(branch),
    ...(beside && { beside: { ...beside, branch: copyOf(beside.branch) } }),
  };
}
