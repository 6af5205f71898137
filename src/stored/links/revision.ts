/** The `rev` of a link: `ENGINE` in the lab, `ENGINE.SCRIPT.MOMENT` in a lesson. */
import { fingerprint, fold } from '../../engine/fingerprint.ts';
import type { World } from '../../engine/world.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { ENGINE_REVISION } from '../../playback/links/engine-revision.ts';
import { withReleasedFields } from './state-fields.ts';
import type { OpenTask } from '../../course/lesson/task/task.ts';

/** Lets a later version tell whether it shows the same moment, without loading an earlier edition. */
export const momentCheck = (world: World): string =>
  (fold(fingerprint(withReleasedFields(world)), world.now) % 36 ** 3).toString(36);

/** The prefix that all links into this version of a lesson share. */
const prefixOf = ({ script = '' }: Lesson): string => `${ENGINE_REVISION}.${script}.`;

/** The revision of a link that shows `world`, or that branches off there. */
export const revisionAt = (lesson: Lesson, world: World): string => prefixOf(lesson) + momentCheck(world);

/** Whether a link was made with this engine and this script, so that its numbers can be used as they are. */
export const isCurrent = (rev: string | undefined, lesson: Lesson): boolean =>
  rev?.startsWith(prefixOf(lesson)) === true;

/** Moves name moments and messages by number, so they fit only the very setup in which they were made. */
export const setupOf = ({ run, base }: OpenTask): string =>
  `${base}.${momentCheck(run.branch.moments[base]!.world)}`;
