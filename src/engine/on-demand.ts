/** The parts of a protocol that a lesson does not need in order to start. */

/** The part itself, or a function that imports it. */
export type OnDemand<T extends object> = T | (() => Promise<T>);

/** By importing function, which all copies of a protocol share. */
const imported = new WeakMap<object, unknown>();

export const isLoaded = (part: OnDemand<object> | undefined): boolean =>
  typeof part !== 'function' || imported.has(part);

export async function load<T extends object>(part: OnDemand<T> | undefined): Promise<T | undefined> {
  if (typeof part === 'function' && !isLoaded(part)) imported.set(part, await part());
  return loaded(part);
}

/** Throws until `load` has finished, so that no result can depend on how fast the network was. */
export function loaded<T extends object>(part: OnDemand<T> | undefined): T | undefined {
  if (!isLoaded(part))
    throw new Error('a part of the protocol is not loaded; get the protocol from protocolCalled');
  return typeof part === 'function' ? (imported.get(part) as T) : part;
}
