/** Coat colors by node index, independent of value colors. */
const COATS = [2, 1, 4, 3, 6, 7, 5, 8].map((hue) => `var(--epoch-${hue}-ink)`);

/** The color of a general's coat, as CSS writes it. */
export const coatOf = (index: number): string => COATS[index % COATS.length]!;
