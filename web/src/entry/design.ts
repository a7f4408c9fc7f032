// The script of the canvas, /design.

import { startCanvas } from "../pages/design/page/canvas";
import { part } from "../pages/design/dom";
import { drawPalette } from "../pages/design/page/palette";
import { startPlayer } from "../pages/design/run/player";
import type { QuorumLab } from "../assembly/element/quorum-lab";
import { Words } from "../base/words/design";

async function start(element: QuorumLab): Promise<void> {
  const exercise = new URLSearchParams(location.search).get("exercise");
  drawPalette();
  if (exercise !== null) Object.assign(part("page").dataset, { graded: "", sheet: "results" });
  const host = await startCanvas(element, await startPlayer(element), exercise ?? undefined);
  if (exercise === null) return;
  part("exercise").hidden = false;
  const panel = await import("../pages/exercise/exercise").catch(() => undefined);
  if (panel) await panel.mount(part("exercise"), exercise, host);
  else part("exercise").textContent = Words.exerciseMissing;
}

const element = document.querySelector<QuorumLab>("quorum-lab");
if (element) void start(element);
