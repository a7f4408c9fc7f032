// The script of the canvas, /design.

import { startCanvas } from "./design/page/canvas";
import { part } from "./design/dom";
import { drawPalette } from "./design/page/palette";
import { startPlayer } from "./design/run/player";
import type { QuorumLab } from "./element/quorum-lab";
import { Words } from "./words/design";

async function start(element: QuorumLab): Promise<void> {
  const exercise = new URLSearchParams(location.search).get("exercise");
  drawPalette();
  if (exercise !== null) Object.assign(part("page").dataset, { graded: "", sheet: "results" });
  const host = await startCanvas(element, await startPlayer(element), exercise !== null);
  if (exercise === null) return;
  part("exercise").hidden = false;
  const panel = await import("./exercise/exercise").catch(() => undefined);
  if (panel) await panel.mount(part("exercise"), exercise, host);
  else part("exercise").textContent = Words.exerciseMissing;
}

const element = document.querySelector<QuorumLab>("quorum-lab");
if (element) void start(element);
