// Moves the playhead to a later time in a fixed real time, whatever the playback speed.

import type { Player } from "./player";

const glideMs = 700;

/** Resolves just short of the time, or as soon as wanted returns false. */
export async function glide(player: Player, to: number, wanted: () => boolean): Promise<void> {
  const from = player.t, start = await new Promise(requestAnimationFrame);
  for (let now = start; now - start < glideMs && wanted(); now = await new Promise(requestAnimationFrame)) {
    // It slows down toward the end, where the messages that cause the step are.
    const remaining = (1 - (now - start) / glideMs) ** 2;
    player.seek(Math.floor(to - (to - from) * remaining));
  }
}
