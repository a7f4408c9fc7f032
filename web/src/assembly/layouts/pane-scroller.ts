// Scrolls a view that is higher than its pane to what has just happened in it. It compares the view's text with that of the last
// moment at rest, so it needs to know no renderer. Only figures that have such a view load this.

import { bestOffset } from "../../figure/reveal";
import type { View } from "../../model/view/view";

/** The time that the parts get to draw a moment, and the least time between two scrolls during playback, in ms. */
const delayMs = { resting: 150, playing: 900 };
/** The height of the fading edge that shows that a view goes on, in px. */
const fadeHeight = 18;
/** How much it matters to see a changed text, the card or console that has it, and the card of the latest event's node. */
const weights = { text: 1, box: 2, actor: 3 };

const boxOf = (e: Element): Element | null => e.closest("[data-card], .console");

/** The elements that have visible text, by that text and the name of their box. */
function textsIn(pane: Element): Map<string, Element> {
  const texts = new Map<string, Element>(), walker = document.createTreeWalker(pane, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: element, textContent } = walker.currentNode;
    if (!element || element.closest('.ql-vh, [hidden], [display="none"]')) continue;
    const box = boxOf(element);
    texts.set(`${box?.getAttribute("data-card") ?? box?.getAttribute("aria-label")} ${textContent}`, element);
  }
  return texts;
}

export class PaneScroller {
  #textsAtRest: ReadonlyMap<string, Element>;
  /** The moment that it last scrolled for. While that stays, so does the reader's own scrolling. */
  #moment = "";
  #timer: ReturnType<typeof setTimeout> | undefined;
  #view: View | undefined;
  /** Whether the reader has used a console since they last scrolled the page. It must then stay under their fingers. */
  #inConsole = false;

  constructor(private readonly pane: HTMLElement) {
    this.#textsAtRest = textsIn(pane);
    pane.addEventListener("scroll", () => this.#fadeEdges(), { passive: true });
    // Safari doesn't focus a button that is tapped.
    for (const type of ["click", "keydown"]) {
      pane.addEventListener(type, ({ target }) => (this.#inConsole = target instanceof Element && target.closest(".console") !== null), true);
    }
    addEventListener("scroll", () => (this.#inConsole = false), { passive: true });
  }

  update(view: View): void {
    this.#view = view;
    if (view.playing && this.#timer !== undefined) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#onDrawn(), view.playing ? delayMs.playing : delayMs.resting);
  }

  #onDrawn(): void {
    const view = this.#view;
    this.#timer = undefined;
    this.#fadeEdges();
    if (!view) return;
    const moment = `${view.frame.hash} ${view.k} ${view.playing}`;
    if (moment === this.#moment) return;
    this.#moment = moment;
    const texts = textsIn(this.pane), changed = [...texts].filter(([key]) => !this.#textsAtRest.has(key)).map(([, element]) => element);
    if (!view.playing) this.#textsAtRest = texts;
    if (!this.#inConsole) this.#scrollTo(changed, view);
  }

  #scrollTo(changed: readonly Element[], { run, k, calm }: View): void {
    const { pane } = this, { scrollTop, scrollHeight, clientHeight } = pane, origin = pane.getBoundingClientRect().top - scrollTop;
    const actor = changed.length > 0 ? run.event(k)?.n : undefined;
    const bands = (elements: readonly (Element | null)[], weight: number) => [...new Set(elements)].flatMap((element) => {
      const rect = element?.getBoundingClientRect();
      return rect?.height ? [{ top: rect.top - origin - fadeHeight, bottom: rect.bottom - origin + fadeHeight, weight }] : [];
    });
    const all = [
      ...bands(changed, weights.text),
      ...bands(changed.map(boxOf), weights.box),
      ...bands([...pane.querySelectorAll("[data-card]")].filter((card) => card.getAttribute("data-card") === actor), weights.actor),
    ];
    pane.scrollTo({ top: bestOffset(all, clientHeight, scrollHeight - clientHeight, scrollTop), behavior: calm ? "instant" : "smooth" });
  }

  /** A phone shows no scroll bar. */
  #fadeEdges(): void {
    const { scrollTop, scrollHeight, clientHeight, style } = this.pane;
    const above = Math.min(fadeHeight, scrollTop), below = Math.min(fadeHeight, scrollHeight - clientHeight - scrollTop);
    const mask = `linear-gradient(transparent, black ${above}px calc(100% - ${below}px), transparent)`;
    style.maskImage = scrollHeight > clientHeight ? mask : "";
  }
}
