/** The options by which a lesson's run is compared with that of a release. */
import type { Options } from '../../engine/world.ts';

/** These came after some release, and change no script that was written before them. */
export const withoutAddedOptions = ({ fencing: _, skipRetries: __, ...others }: Options): Options => others;
