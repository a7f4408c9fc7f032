// What a room puts over the timeline: each action bears the two letters of its author, and what whoever has come late is still to be
// told of is marked as such.

import { h, setAttr } from "../dom/dom";
import type { View } from "../figure/view";
import { Scale } from "../story/scale";
import { Words } from "../words/room";

/** What the timeline leaves free at its edges, in pixels. */
const left = 4;
const right = 6;
/** Half of the widest tag: none leaves the timeline. */
const half = 12;
/** Tags nearer to each other would cover each other: the first stands for both. */
const apart = 22;

export class Authors {
  readonly element = h("div", { class: "authors", "aria-hidden": "true" });
  readonly #untold = h("div", { class: "untold" }, Words.pastComes);
  #was = "";

  /** Finds its place in a player, and says who has done what. Nothing is known yet of what was before event `begins`. */
  update(view: View, lab: Element, begins: number): void {
    const { run, authors, mine, story } = view, scale = new Scale(view);
    const timeline = lab.querySelector(".timeline"), slider = timeline?.querySelector("[role=slider]"), end = Number(slider?.getAttribute("aria-valuemax")) * 1000, width = timeline?.clientWidth ?? 0;
    if (!timeline || !authors || !end || !width) return;
    if (this.element.parentElement !== timeline) timeline.prepend(this.element);
    const place = (event: number): number => left + scale.place(run.timeOf(event)) * (width - left - right);
    if (begins) slider?.append(this.#untold);
    else this.#untold.remove();
    this.#untold.style.width = `${place(begins)}px`;
    const key = `${run.version} ${authors.size} ${end} ${width} ${story?.chapters.length}`;
    if (key === this.#was) return;
    this.#was = key;
    let last = -apart;
    this.element.replaceChildren(...[...authors].flatMap(([event, { tag, tone, name, may }]) => {
      const x = Math.min(Math.max(place(event), half), width - half);
      if (x - last < apart || !run.event(event)) return [];
      last = x;
      const e = h("i", { class: `e${tone}${may?.teach ? " teaches" : ""}${mine.has(event) ? " mine" : ""}`, title: name }, tag);
      e.style.left = `${x}px`;
      return [e];
    }));
    setAttr(this.element, "hidden", authors.size ? undefined : "");
  }
}
