// Replaces the clock of performance.now() and animation frames in a page under test. Timers and Date keep real time.

declare global {
  interface Window {
    /** Calls wait. Until that has ended, the clock jumps ahead before each frame. */
    fastForward?<T>(wait: () => Promise<T>): Promise<T>;
    /** Called each time a test has checked its condition and found it false. */
    advancePlayback?(): void;
  }
}

/** With this, a frame lasts four times as long. That is less than the 100 ms at which the player stops keeping up with the clock. */
const jumpMs = 50;
/** Limits how much playback is skipped between two checks of a condition, however long the page takes to settle. */
const jumpsPerCheck = 4;
/** How far playback moves between two checks in lockstep. This is also less than 100 ms. */
const stepMs = 90;

/** The pause between frames of playback in real time. With the frame itself, this is less than 100 ms too. */
const restMs = 65;

interface Lab extends Element {
  readonly figure?: { readonly player?: { readonly playing: boolean } };
  readonly room?: { readonly state: { readonly running: boolean } };
}

const labs = (): Lab[] => [...document.querySelectorAll<Lab>("quorum-lab")];
const isPlaying = (): boolean => labs().some((lab) => lab.figure?.player?.playing);

let isFastForwarding = (): boolean => false;

/** How long the next frame can wait, in ms. At 60 frames a second, a figure that plays keeps a core busy. */
export function frameRestMs(): number {
  return !isFastForwarding() && (isPlaying() || labs().some((lab) => lab.room?.state.running)) ? restMs : 0;
}

/** Makes playback and animations take fewer frames while a test only waits for them. */
export function installFastForward(): void {
  const now = performance.now.bind(performance), request = requestAnimationFrame;
  let waits = 0, skippedMs = 0, lastFrame = 0, playbackJumps = 0;
  // A room compares the page's clock with the server's.
  let inRoom = false;
  window.WebSocket = class extends WebSocket {
    constructor(...args: ConstructorParameters<typeof WebSocket>) {
      super(...args);
      inRoom = true;
    }
  };
  isFastForwarding = () => waits > 0 && !inRoom;
  const jump = (): void => {
    if (isPlaying()) {
      if (playbackJumps === 0) return;
      playbackJumps--;
    }
    skippedMs += jumpMs;
  };
  performance.now = () => now() + skippedMs;
  window.requestAnimationFrame = (callback) => request((time) => {
    if (isFastForwarding() && time !== lastFrame) jump();
    lastFrame = time;
    callback(time + skippedMs);
  });
  window.advancePlayback = () => {
    playbackJumps = jumpsPerCheck;
  };
  window.fastForward = (wait) => {
    waits++;
    playbackJumps = 0;
    return wait().finally(() => waits--);
  };
}

/** Stops the clock while a figure plays, except for one step after each check that fails. */
export function installLockstep(): void {
  const now = performance.now.bind(performance), request = requestAnimationFrame;
  let readAt = now(), time = readAt;
  performance.now = () => {
    const real = now();
    if (!isPlaying()) time += real - readAt;
    readAt = real;
    return time;
  };
  window.requestAnimationFrame = (callback) => request(() => callback(performance.now()));
  window.advancePlayback = () => {
    if (isPlaying()) time += stepMs;
  };
}
