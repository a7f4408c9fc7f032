// Scrolls a view that is higher than its pane to what the step being read names, and to what has changed. It compares the view's
// text with that of the last moment at rest, so it needs to know no renderer. Only figures that have such a view load this.

import { bestOffset } from "../../figure/reveal";
import type { View } from "../../model/view/view";

/** The time that the parts get to draw a moment, and the least time between two scrolls during playback, in ms. */
const delayMs = { resting: 150, playing: 900 };
/** The height of the fading edge that shows that a view goes on, in px. */
const fadeHeight = 18;
/** How much it matters to see all the cards that the step names, all changed texts outside consoles, and all changed boxes. */
const weights = { named: 3, texts: 2, boxes: 1 };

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

/** The cards whose ID or title is in the step that the page has marked as current. */
function namedCards(pane: Element): Element[] {
  const { host } = pane.getRootNode() as Partial<ShadowRoot>;
  const step = host?.closest("ql-spread")?.querySelector("[data-step]:has([aria-current])");
  const words = (text?: string | null): string => ` ${text?.toLowerCase().match(/[\p{L}\d]+/gu)?.join(" ")} `;
  const said = words(step?.textContent);
  const isNamed = (card: Element): boolean => [card.getAttribute("data-card"), card.querySelector("text")?.textContent].some((name) => name && said.includes(words(name)));
  return step ? [...pane.querySelectorAll("[data-card]")].filter(isNamed) : [];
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

  #scrollTo(changed: readonly Element[], { calm }: View): void {
    const { pane } = this, { scrollTop, scrollHeight, clientHeight } = pane, origin = pane.getBoundingClientRect().top - scrollTop;
    const bands = (elements: readonly (Element | null)[], weight: number) => [...new Set(elements)]
      .flatMap((element) => element?.getBoundingClientRect() ?? [])
      .filter(({ height }) => height > 0)
      .map(({ top, bottom }, _, all) => ({ top: top - origin - fadeHeight, bottom: bottom - origin + fadeHeight, weight: weight / all.length }));
    const all = [
      ...bands(namedCards(pane), weights.named),
      ...bands(changed.filter((text) => !text.closest(".console")), weights.texts),
      ...bands(changed.map(boxOf), weights.boxes),
    ];
    pane.scrollTo({ top: bestOffset(all, clientHeight, scrollHeight - clientHeight, scrollTop), behavior: calm ? "instant" : "smooth" });
  }

  /** A phone shows no scroll bar. */
  #fadeEdges(): void {
    const { scrollTop, scrollHeight, clientHeight, style } = this.pane;
    style.setProperty("--above", `${Math.min(fadeHeight, scrollTop)}px`);
    style.setProperty("--below", `${Math.min(fadeHeight, scrollHeight - clientHeight - scrollTop)}px`);
  }
}
