// The indicator shown while a figure waits for its engine: download progress, or a warning that the engine is not responding.

import { h } from "../base/dom/dom";
import type { Coming } from "../model/engine/download";
import type { Engine } from "../model/engine/engine";
import { isStarter } from "../model/engine/program";
import { figures, type Figure } from "./figure";
import { ProgressToast } from "./progress-toast";
import * as Say from "../base/words/loading-indicator";
import { Words } from "../base/words/loading-indicator";

/** Seconds without a response before offering a restart. It is longer than a slow phone needs for any one request. */
const unresponsiveSeconds = 30;
const pollMs = 250;

class Indicator {
  readonly #restart: HTMLElement;
  readonly #toast: ProgressToast;

  constructor(figure: Figure) {
    this.#restart = h("button", { type: "button", class: "ql-b", click: () => void figure.opener.anew() }, Words.startAgain);
    this.#toast = new ProgressToast(figure.element, Words.loaded, this.#restart);
    this.#toast.element.classList.add("busy");
  }

  update(progress: Coming | undefined): void {
    const all = progress?.have === progress?.of;
    const status = !progress ? Words.late : !progress.of ? Words.compiling : all ? Words.starts : progress.stands ? Words.stands : Words.comes;
    this.#restart.hidden = progress !== undefined;
    if (progress?.of) this.#toast.show(Say.here(progress.have, progress.of), status, progress.have / progress.of);
    else this.#toast.show("", status, undefined);
  }

  remove(): void {
    this.#toast.element.remove();
  }
}

const indicators = new Map<Figure, Indicator>();
let pollTimer: ReturnType<typeof setInterval> | undefined;

/** Shows the indicator on every figure that is waiting for the engine, until none is. */
export function waiting(engine: Engine): void {
  pollTimer ??= setInterval(() => poll(engine), pollMs);
  poll(engine);
}

/** Whether a figure has yet to start, or is the page's player and is leaving its starter, as after Invite. */
function needsDownload({ element, options, player }: Figure): boolean {
  return !element.matches(".alive") || (options.whole && isStarter(player?.session.module));
}

function poll(engine: Engine): void {
  const { coming: progress, silent, asked } = engine, late = silent >= unresponsiveSeconds;
  for (const figure of new Set([...figures, ...indicators.keys()])) {
    const waits = figures.has(figure) && (late || (progress !== undefined && needsDownload(figure)));
    const indicator = indicators.get(figure) ?? (waits ? new Indicator(figure) : undefined);
    if (!indicator) continue;
    if (waits) indicator.update(progress);
    else indicator.remove();
    if (waits) indicators.set(figure, indicator);
    else indicators.delete(figure);
  }
  if (asked) return;
  clearInterval(pollTimer);
  pollTimer = undefined;
}
