// Repeats a request while the page is visible.

/** The average pause. With jitter, a class doesn't ask all at once. */
const intervalMs = 3000;
/** A request that takes longer no longer holds up the next one. */
const patienceMs = 15_000;

/** returned is true the first time, and whenever the reader has come back to the page. */
export function poll(update: (returned: boolean) => Promise<void>): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const schedule = (ms: number): void => {
    clearTimeout(timer);
    timer = setTimeout(() => run(false), ms);
  };
  const run = (returned: boolean): void => {
    if (document.hidden) return;
    schedule(patienceMs);
    void update(returned).finally(() => schedule(intervalMs * (0.5 + Math.random())));
  };
  document.addEventListener("visibilitychange", () => run(true));
  run(true);
}
