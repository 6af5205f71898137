/** Whether this computer's fonts can stand in for those that a PDF does not embed. */

/** The width of “mila” at 1000 px. */
const WIDTHS = { Arial: 1833, 'Times New Roman': 1778 };

/** A PDF places each letter by the widths of its own font, so the letters of a wider one collide. */
export function hasStandardWidths(): boolean {
  const context = document.createElement('canvas').getContext('2d')!;
  return Object.entries(WIDTHS).every(([family, width]) => {
    context.font = `1000px "${family}", monospace`;
    return Math.abs(context.measureText('mila').width - width) < 10;
  });
}
