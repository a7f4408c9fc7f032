// Defines fastForward() in a page under test, so that playback and animations take fewer frames while a test only waits for them.

declare global {
  interface Window {
    /** Calls wait. Until that has ended, the clock of performance.now() jumps ahead before each frame. Timers and Date keep real time. */
    fastForward<T>(wait: () => Promise<T>): Promise<T>;
  }
}

/** With this, a frame lasts four times as long. That is less than the 100 ms at which the player stops keeping up with the clock. */
const jumpMs = 50;

export function install(): void {
  const now = performance.now.bind(performance), request = requestAnimationFrame;
  let waits = 0, skippedMs = 0, lastFrame = 0;
  // A room compares the page's clock with the server's.
  let inRoom = false;
  window.WebSocket = class extends WebSocket {
    constructor(...args: ConstructorParameters<typeof WebSocket>) {
      super(...args);
      inRoom = true;
    }
  };
  performance.now = () => now() + skippedMs;
  window.requestAnimationFrame = (callback) => request((time) => {
    if (waits > 0 && !inRoom && time !== lastFrame) skippedMs += jumpMs;
    lastFrame = time;
    callback(time + skippedMs);
  });
  window.fastForward = (wait) => {
    waits++;
    return wait().finally(() => waits--);
  };
}
