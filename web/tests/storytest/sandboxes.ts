// Plays sandboxes with the real player on a simulated clock, and writes what a reader would see to a file. The engines answer on
// standard input and output. Arguments: the file with the sandboxes, and the file for the results.

import type { ModuleName } from "../../src/base/bridge/ask";
import { Alone, type ExecutorHost } from "../../src/figure/executor";
import { readFileSync, writeFileSync } from "node:fs";
import { Told } from "../../src/targets/build/engines";
import { Session } from "../../src/model/engine/session";
import { FrameClock } from "../../src/model/playback/frame-clock";
import { Player, speedOf } from "../../src/model/playback/player";
import type { View } from "../../src/model/view/view";
import { startIfDormant, type IncidentHost } from "../../src/features/actions/incident";
import { renewAtLimit } from "../../src/features/sandbox/renewal";
import { shows } from "../../src/model/playback/cruise";
import { Teller } from "../../src/model/playback/teller";

interface Sandbox {
  name: string;
  module: ModuleName;
  text: string;
  /** How long to play, in ms. */
  ms: number;
  /** An action to apply first. */
  action: string;
}

interface Playback {
  /** How many frames showed something new, and the longest wait for one, in ms. */
  changes: number;
  longestStillMs: number;
  restarts: number;
  stopped: boolean;
}

declare function setImmediate(callback: () => void): void;

const frameMs = 50;
const frames: FrameRequestCallback[] = [];
let now = 0;
Object.defineProperty(performance, "now", { value: () => now });
Object.assign(globalThis, { matchMedia: () => ({ matches: false }), requestAnimationFrame: (paint: FrameRequestCallback) => frames.push(paint) });

async function play({ module, text, ms, action }: Sandbox): Promise<Playback> {
  const session = new Session(new Told().again(), module, () => undefined, (why) => {
    throw why;
  });
  await session.open(text);
  const { run, decl } = session, player = new Player(session, () => undefined, undefined, new FrameClock()), warmup = decl.sandbox?.warmup ?? 0;
  player.speed = speedOf(decl);
  player.teller = new Teller(session, { sandbox: true, fixes: false, opensAt: 0 }, () => undefined);
  player.teller.stale = false;
  await session.reach(warmup);
  player.seek(warmup);
  if (action) player.show(await session.act(player.k, player.t, action));
  player.play();
  await startIfDormant({ player, notice: { hide: () => undefined }, incident: (i: number) => new Alone({ player } as ExecutorHost).incident(i) } as IncidentHost);
  let changedAt = now, changes = 0, longestStillMs = 0, restarts = 0;
  for (const end = now + ms; now < end && player.playing && !restarts; ) {
    const from = player.k;
    now += frameMs;
    for (const paint of frames.splice(0)) paint(now);
    await new Promise<void>((resolve) => setImmediate(resolve));
    if (Array.from({ length: player.k - from }, (_, i) => from + i + 1).some((k) => shows(run, k))) {
      [longestStillMs, changedAt, changes] = [Math.max(longestStillMs, now - changedAt), now, changes + 1];
    }
    const startOver = (): Promise<void> => {
      restarts++;
      return Promise.resolve();
    };
    renewAtLimit({ session, run, decl, playing: player.playing, own: false } as View, { startOver });
  }
  const stopped = !player.playing;
  player.pause();
  session.close();
  return { changes, longestStillMs, restarts, stopped };
}

const [from = "", to = ""] = process.argv.slice(2), results: Record<string, unknown> = {};
for (const sandbox of JSON.parse(readFileSync(from, "utf8")) as Sandbox[]) results[sandbox.name] = await play(sandbox);
writeFileSync(to, JSON.stringify(results));
