/** What a course's parley.json changes in the site. The page's own HTML says it, so no link or failed request undoes it. */

/** The name of a meta tag. If the page has it, the exercises offer no reference solutions. */
export const NO_REFERENCES_META = 'parley-no-reference-solutions';
