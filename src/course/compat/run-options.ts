/** The options by which a lesson's run is compared with that of a release. */
import type { Options } from '../../engine/world.ts';

/** Fencing affects only writes with a token, which no script had before the option existed. */
export const withoutFencing = ({ fencing: _, ...others }: Options): Options => others;
