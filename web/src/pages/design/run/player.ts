// Starts the page's player, and fits it to the canvas.

import css from "../../../../styles/design-figure.css";
import { LazyStyles } from "../../../base/dom/lazy-styles";
import type { QuorumLab } from "../../../assembly/element/quorum-lab";
import type { Figure } from "../../../figure/figure";
import * as Say from "../../../base/words/design";

/** In px. A stage that needs more takes it. */
const stageHeight = 220;

/** Resolves when the player has its first run. If the engine can't be loaded, the player says why, and offers to try again. */
export async function startPlayer(element: QuorumLab): Promise<Figure> {
  await customElements.whenDefined("quorum-lab");
  element.wake();
  const { figure, shadowRoot } = element, styles = new LazyStyles(css);
  if (!figure || !shadowRoot) throw new Error(Say.missingPart(element.localName));
  figure.unseen = true;
  // Incidents are the only way to break a design.
  figure.options.tools = new Set();
  figure.surface.fit = (_, width) => [width, stageHeight];
  // The element sets its own style sheets just before it inserts the figure.
  if (figure.element.isConnected) styles.on(figure.element);
  else new MutationObserver(() => styles.on(figure.element)).observe(shadowRoot, { childList: true });
  if (!figure.player) await new Promise((resolve) => element.addEventListener("ql-alive", resolve, { once: true }));
  // If a room can't be joined, the element starts again with a new figure.
  if (element.figure !== figure) return startPlayer(element);
  figure.element.classList.add("plain");
  // Notices must show while the rest of the player is hidden.
  figure.element.append(figure.notice.element);
  return figure;
}
