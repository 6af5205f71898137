/** The interface shared by the WebM and GIF encoders. */

/** Encodes successive states of a canvas. */
export interface VideoWriter {
  /** Adds the canvas as a frame lasting `ms`. */
  readonly add: (ms: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  readonly cancel: () => Promise<void>;
}
