// The upper part of a small or lesson figure: the scoreboard, the cluster and the caption.

import { h, setAttr } from "../../base/dom/dom";
import type { Part, View } from "../../model/view/view";
import type { Caption } from "./caption";
import { Scoreboard } from "./scoreboard";

export class Scene implements Part {
  readonly element = h("div", { class: "upper" });
  readonly #scoreboard: Scoreboard;
  #version = -1;
  #hasClients = false;

  /** cluster: null in a figure that leaves it out. counters: the names of those to show; all by default. */
  constructor(private readonly cluster: Element | null, caption: Caption, private readonly counters?: readonly string[]) {
    this.#scoreboard = new Scoreboard(counters);
    this.#scoreboard.element.setAttribute("hidden", "");
    this.element.append(...(cluster ? [this.#scoreboard.element, cluster] : []), h("div", { class: "words" }, caption.element, h("div", { class: "note" }, h("slot", { name: "note" }))));
  }

  /** It must be called before the cluster draws, since it decides the cluster's width. */
  update(view: View): void {
    const { frame, session: { run } } = view;
    // The whole run decides, so that the scoreboard doesn't appear during playback.
    if (!this.#hasClients && run.version !== this.#version) [this.#version, this.#hasClients] = [run.version, run.operations(0, Infinity, view.nodes).length > 0];
    const counted = frame.counters !== undefined || (this.#hasClients && frame.score !== undefined);
    const scored = counted && this.counters?.length !== 0;
    setAttr(this.element, "class", this.cluster && frame.stage ? `upper staged${frame.challenge && frame.stage.rows ? " crowded" : ""}` : "upper");
    setAttr(this.#scoreboard.element, "hidden", scored ? undefined : "");
    if (scored) this.#scoreboard.update(view);
  }
}
