// A monotonic clock that includes device sleep. performance.now() stops while most devices sleep and Date.now() jumps when
// the clock is set, so this combines the two.

/** Largest difference between the two clocks that counts as gradual clock correction rather than sleep, in ms. */
const maxDriftMs = 1000;

let offset = Date.now() - performance.now(), slept = 0;

/** Returns monotonic milliseconds. Setting the system clock forward counts as sleep; setting it back has no effect. */
export function elapsed(): number {
  const awake = performance.now(), gap = Date.now() - awake - offset;
  if (Math.abs(gap) > maxDriftMs) {
    slept += Math.max(0, gap);
    offset += gap;
  }
  return awake + slept;
}
