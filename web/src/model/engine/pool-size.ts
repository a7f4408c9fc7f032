// How many workers a device should run at once.

const workersMax = 4;
/** A touch device gets a second worker if it has this many cores. More workers would only heat it up. */
const touchCoresForTwo = 6;

/** It leaves one core for the page. */
export function poolSize(): number {
  const cores = navigator.hardwareConcurrency;
  if (matchMedia("(pointer: coarse)").matches) return cores >= touchCoresForTwo ? 2 : 1;
  return Math.min(Math.max(cores - 1, 1), workersMax);
}
