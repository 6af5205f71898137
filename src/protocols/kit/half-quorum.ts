/** The condition under which “half of the servers” differs from a majority. */

/** `sizes` has the number of voters in each configuration that is in use. */
export const halfIsMajority = (sizes: readonly number[]): string | undefined =>
  sizes.length > 0 && sizes.every((size) => size % 2 === 1)
    ? `Half of ${sizes[0]} rounds up to a majority. Try an even number of servers.`
    : undefined;
