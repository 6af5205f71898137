/** The version of this build, which only package.json states. */
import manifest from '../../../../package.json' with { type: 'json' };

export const VERSION: string = manifest.version;

/** The release that lectures record. Lessons keep their meaning within a minor version. */
export const CURRENT_RELEASE = `${VERSION.split('.', 2).join('.')}.0`;

const BY_NUMBER = new Intl.Collator('en', { numeric: true });

/** Negative if `a` is the earlier release. */
export const compareReleases = (a: string, b: string): number => BY_NUMBER.compare(a, b);
