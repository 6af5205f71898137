/** Rate limits, which each server counts in its own memory. */
import { RateLimiterMemory } from 'rate-limiter-flexible';

/** Returns a function that counts one use and says whether it is within the limit. */
export function limiter(points: number, seconds: number): (key: string) => Promise<boolean> {
  const counter = new RateLimiterMemory({ points, duration: seconds });
  return (key) =>
    counter.consume(key).then(
      () => true,
      () => false,
    );
}
