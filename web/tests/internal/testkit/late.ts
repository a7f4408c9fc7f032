// Makes a page's animation frames and engine responses late, as a busy machine does.

const later = window.setTimeout.bind(window);

/** delayMs is asked before each frame. Callbacks still share a frame and keep their order. */
export function delayFrames(delayMs: () => number): void {
  const request = requestAnimationFrame, waiting = new Map<number, FrameRequestCallback>();
  let lastId = 0, scheduled = false;
  const frame = (now: number): void => {
    scheduled = false;
    for (const [id, callback] of Array.from(waiting)) {
      try {
        if (waiting.delete(id)) callback(now);
      } catch (e) {
        reportError(e);
      }
    }
  };
  const schedule = (ms: number): unknown => (ms > 0 ? later(() => request(frame), ms) : request(frame));
  window.requestAnimationFrame = (callback) => {
    if (!scheduled) schedule(delayMs());
    scheduled = true;
    waiting.set(++lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => void waiting.delete(id);
}

/** Holds back every message to a worker, in order. On other sites, that happens in the engine's frame. */
function delayEngines(ms: number): void {
  const post = Reflect.get(Worker.prototype, "postMessage");
  Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]) {
    later(() => Reflect.apply(post, this, args), ms);
  };
}

export function install(frameMs: number, engineMs: number): void {
  if (frameMs > 0) delayFrames(() => frameMs);
  if (engineMs > 0) delayEngines(engineMs);
}
