/**
 * QuickJS counts loop iterations and calls down from 10,000, and only then asks whether it should stop. A loop around a slow
 * built-in function, such as `log = [...log, entry]`, can take a minute to get there. No function of the library sets the
 * counter, so this finds it in the context's memory, by the value to which it has just been reset.
 */
export const USUAL_INTERVAL = 10_000;
const SHORT_INTERVAL = 100;

/** The counter is among the first words of the context. */
const SEARCHED_WORDS = 160;

/** Returns a function to call at each report. It brings the next one forward, and returns the steps until then. */
export function stepCounter(heap: WebAssembly.Memory, context: number): () => number {
  const words = new Int32Array(heap.buffer, context, SEARCHED_WORDS);
  let at: number | undefined;
  return () => {
    at ??= words.indexOf(USUAL_INTERVAL);
    return at < 0 ? USUAL_INTERVAL : (words[at] = SHORT_INTERVAL);
  };
}
