/** Types for the parts of gifenc that we use. */
declare module 'gifenc' {
  /** Colors, 0 to 255 each. */
  export type Palette = readonly (readonly [r: number, g: number, b: number])[];
  /** A GIF being written. */
  export interface Encoder {
    readonly writeFrame: (
      index: Uint8Array,
      width: number,
      height: number,
      options: {
        readonly palette?: Palette;
        /** The duration in ms, which GIF rounds to centiseconds. */
        readonly delay?: number;
        readonly transparent?: boolean;
        readonly transparentIndex?: number;
        readonly dispose?: number;
        /** How often it is played: 0 for ever, -1 once. */
        readonly repeat?: number;
      },
    ) => void;
    readonly finish: () => void;
    readonly bytes: () => Uint8Array<ArrayBuffer>;
  }
  export const GIFEncoder: () => Encoder;
  export const quantize: (rgba: Uint8ClampedArray, most: number) => Palette;
  export const nearestColorIndex: (palette: Palette, color: readonly number[]) => number;
}
