// What playback shows over the diagram: the narration, the bar of a preview, and the full player.

import { fill, h, setText } from "../../../base/dom/dom";
import type { QuorumLab } from "../../../assembly/element/quorum-lab";
import type { Line, RunModel } from "../../../model/engine/run";
import { prose, sentence } from "../../../model/engine/sentences";
import type { Figure } from "../../../figure/figure";
import type { View } from "../../../model/view/view";
import * as Say from "../../../base/words/design-run";
import { Words } from "../../../base/words/design-run";
import { part } from "../dom";

/** During playback, a sentence stays at least this long, in real ms. */
const readingMs = 900;

/** The line to narrate. A heal yields to an action at the same instant, such as a crash, since alone it would suggest that all is well. */
function latestLine(run: RunModel, k: number): Line | undefined {
  const lines = run.lines(k, 8), last = lines.at(-1);
  const isHeal = (event: number): boolean => run.event(event)?.k === "action" && run.event(event)?.x === "heal";
  if (!last || !isHeal(last.event)) return last;
  return lines.findLast(({ t, event }) => t === last.t && run.event(event)?.k === "action" && !isHeal(event)) ?? last;
}

export class Overlay {
  readonly #narration = h("p", { id: "design-narration" });
  readonly #detour = h("div", { class: "detour", role: "status" });
  readonly #title = h("b");
  readonly #back = h("button", { type: "button", class: "ql-b", id: "design-back", click: () => this.close() }, Words.backToDiagram);
  #opener: Element | null = null;
  #narrated = "";
  #narratedAt = 0;
  #label: string | undefined;

  /** conflict: the choice between two people's versions. back: returns to the design's own run. */
  constructor(private readonly lab: QuorumLab, private readonly figure: Figure, conflict: HTMLElement, private readonly back: () => void) {
    part("run").prepend(h("header", {}, this.#back, this.#title));
    part("run").before(this.#narration);
    // Outside the drawing, which the text view hides.
    part("toast").before(h("div", { id: "design-bars" }, conflict, this.#detour));
    lab.addEventListener("ql-part", () => this.#name());
    addEventListener("keydown", (e) => e.key === "Escape" && !e.defaultPrevented && !document.querySelector("dialog:modal") && this.close());
  }

  open(name: string): void {
    if (this.figure.unseen) this.#opener = document.activeElement;
    this.lab.setAttribute("open-part", name);
    this.#name();
    this.#reveal(true);
    this.#back.focus();
  }

  close(): void {
    if (this.figure.unseen) return;
    this.#reveal(false);
    if (this.#opener instanceof HTMLElement) this.#opener.focus();
  }

  /** Says what is playing in place of the design's run, if anything. trial: it is a preview. */
  detour(label: string | undefined, trial = false): void {
    if (label === this.#label) return;
    this.#label = label;
    fill(this.#detour, label !== undefined && h("span", {}, trial && h("b", {}, Words.trial), " ", label), label !== undefined && h("button", { type: "button", class: "ql-b", click: this.back }, Words.backToDesign));
  }

  narrate({ run, k, nodes, playing, session }: View): void {
    const line = latestLine(run, k), event = line && run.event(line.event), key = `${session.id} ${line?.event}`, now = performance.now();
    if (key === this.#narrated || (playing && now < this.#narratedAt + readingMs)) return;
    [this.#narrated, this.#narratedAt] = [key, now];
    if (line && event) fill(this.#narration, h("time", {}, Say.seconds(line.t)), h("span", {}, prose(sentence(event, run, false).replaceAll("`", ""), nodes)));
    else fill(this.#narration);
  }

  silence(): void {
    this.#narrated = "";
    fill(this.#narration);
  }

  #name(): void {
    const name = this.lab.getAttribute("open-part");
    setText(this.#title, name ? Say.inside(name) : Words.wholeSystem);
  }

  #reveal(shown: boolean): void {
    this.figure.unseen = !shown;
    part("run").classList.toggle("inside", shown);
    part("diagram").inert = shown;
    this.figure.redraw();
  }
}
