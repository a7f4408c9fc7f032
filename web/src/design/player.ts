// Starts the page's player, and fits it to the canvas.

import css from "../../styles/design-figure.css";
import { h } from "../dom/dom";
import { LazyStyles } from "../dom/lazy-styles";
import type { QuorumLab } from "../element/quorum-lab";
import type { Figure } from "../figure/figure";
import * as Say from "../words/design";
import { Words } from "../words/design";

/** In px. A stage that needs more takes it. */
const stageHeight = 220;

/** Resolves when the player has its first run. If the engine can't be loaded, the player says why, and offers to try again. */
export async function startPlayer(element: QuorumLab): Promise<Figure> {
  await customElements.whenDefined("quorum-lab");
  element.wake();
  const { figure, shadowRoot } = element, styles = new LazyStyles(css);
  if (!figure || !shadowRoot) throw new Error(Say.missingPart(element.localName));
  figure.surface.fit = (_, width) => [width, stageHeight];
  // The element sets its own style sheets just before it inserts the figure.
  if (figure.element.isConnected) styles.on(figure.element);
  else new MutationObserver(() => styles.on(figure.element)).observe(shadowRoot, { childList: true });
  if (!figure.player) await new Promise((resolve) => element.addEventListener("ql-alive", resolve, { once: true }));
  // If a room can't be joined, the element starts again with a new figure.
  if (element.figure !== figure) return startPlayer(element);
  // The expert tools start closed, but Break stays at hand.
  figure.element.classList.toggle("plain", document.querySelector("[data-opens=expert]")?.getAttribute("aria-pressed") !== "true");
  figure.element.querySelector(".scoreboard")?.setAttribute("data-label", Words.counters);
  const breaks = h("button", { type: "button", class: "ql-b basic break", click: () => void figure.sheet("break", breaks) }, Words.breaking);
  figure.element.querySelector(".playback")?.append(breaks);
  return figure;
}
