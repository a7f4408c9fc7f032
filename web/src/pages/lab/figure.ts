// Starts the page's figure, and fits it into the room beside the editor.

import css from "../../../styles/lab-figure.css";
import { LazyStyles } from "../../base/dom/lazy-styles";
import type { QuorumLab } from "../../assembly/element/quorum-lab";
import type { Figure } from "../../figure/figure";
import * as Say from "../../base/words/lab";

/** In px. A stage that needs more takes it. */
const stageHeight = 220;

/** Resolves when the figure has its first run. */
export async function startFigure(element: QuorumLab): Promise<Figure> {
  await customElements.whenDefined("quorum-lab");
  element.wake();
  const { figure, shadowRoot } = element, styles = new LazyStyles(css);
  if (!figure || !shadowRoot) throw new Error(Say.missingPart(element.localName));
  figure.surface.fit = ({ frame }, width) => (frame.stage ? [width, stageHeight] : undefined);
  // The element sets its own style sheets just before it inserts the figure.
  if (figure.element.isConnected) styles.on(figure.element);
  else new MutationObserver(() => styles.on(figure.element)).observe(shadowRoot, { childList: true });
  if (!figure.player) await new Promise((resolve) => element.addEventListener("ql-alive", resolve, { once: true }));
  // If a room can't be joined, the element starts again with a new figure.
  return element.figure === figure ? figure : startFigure(element);
}
