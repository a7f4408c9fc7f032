// Keeps messages visible during fast playback, when their real flight would take less than an animation frame.

import type { Flying } from "../model/engine/run-items";
import type { View } from "../model/view/view";

/** The least real time for which a message is shown, in µs. */
const minFlight = 320_000;
const maxMessages = 20;
/** Faster than this, the window would hold too many messages to draw or to follow. */
const maxSpeed = 25;

/** Stretches the flights of recent messages to a visible length. flying is what is really in flight; held and delayed ones stay as they are. */
export function withTrails({ run, t, speed, playing, calm }: View, flying: readonly Flying[]): readonly Flying[] {
  const window = minFlight * speed;
  if (!playing || calm || speed > maxSpeed || window < run.usualFlight) return flying;
  const recent = run.arrows(t - window, t).filter((a) => a.leaves <= t && a.leaves > t - window && a.lands - a.leaves < window && !a.hold && a.fate !== "waiting");
  const shown = (recent.length > maxMessages ? recent.filter((a) => a.intent !== "beat") : recent).slice(-maxMessages), stretched = new Set(recent.map((a) => a.m));
  return [...flying.filter((f) => !stretched.has(f.id)), ...shown.map(({ m, from, to, kind, arg = "", intent, epoch, leaves, fate }): Flying => {
    const progress = (t - leaves) / window, lost = fate !== "landed" && fate !== "flying" && fate !== "delayed" && progress > 0.5;
    return { id: m, from, to, kind, arg, intent, epoch, progress: lost ? 0.5 : progress, state: lost ? "lost" : "flying", chosen: false };
  })];
}
