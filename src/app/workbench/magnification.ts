/** How much a projected figure is magnified. */

/** The smallest text in a figure, CSS px; a figure is magnified until it is as large as the smallest text allowed. */
const SMALLEST = 13;

/** The minimum font size as a fraction of the screen height: 24.4 px at 720, 26 px at 768. */
const FLOOR = 0.0339;

/** The minimum font size is lower on phones. Must match presentation.css. */
export const magnificationOf = ({ width, height } = { width: 1280, height: 720 }): number =>
  (width < 700 || height < 500 ? 15 : Math.max(24, height * FLOOR)) / SMALLEST;
