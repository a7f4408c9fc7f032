// Draws the arrows: a line in the SVG, and a label that is the arrow's button.

import { h, setAttr } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import { patchOnChange } from "../dom";
import type { Live } from "../playback";
import type { Pin } from "../analysis";
import { position } from "./geometry";
import { svg } from "./icons";
import type { Label } from "./labels";
import { pathOf, type Route } from "./routes";
import type { Arrow } from "./shapes";

/** The arrow of a pin that is on a call. Of parallel arrows, it prefers one whose label the step mentions. */
export function arrowOfPin(arrows: readonly Arrow[], pin: Pin): Arrow | undefined {
  if (!pin.to) return undefined;
  const joins = (from: string, to: string): Arrow[] => arrows.filter((a) => a.from === from && (a.to === to || a.connection.to === to));
  const forward = joins(pin.box, pin.to), all = forward.length ? forward : joins(pin.to, pin.box), words = pin.text.split(/[^\w-]+/);
  return all.find((a) => a.connection.label.split(", ").some((word) => words.includes(word))) ?? all[0];
}

export function arrowheads(): SVGDefsElement {
  const props = { markerUnits: "userSpaceOnUse", markerWidth: 10, markerHeight: 10, refX: 6, refY: 5, orient: "auto" };
  return svg("defs", {}, ...["plain", "lit"].map((kind) => svg("marker", { id: `design-head-${kind}`, ...props }, svg("path", { d: "M0 .5L10 5L0 9.5Z" }))));
}

export class ArrowView {
  readonly wire = svg("g", { class: "wire" }, ...["hit", "line", "flow"].map((name) => svg("path", { class: name })));
  readonly label = h("button", { type: "button", class: "label" });
  #route: Route | undefined;
  #label: Label | undefined;

  constructor(id: string) {
    this.wire.dataset["wire"] = this.label.dataset["arrow"] = id;
  }

  move(route: Route | undefined, label: Label | undefined): void {
    if (route && route !== this.#route) for (const path of this.wire.children) setAttr(path, "d", pathOf(route));
    if (label && label !== this.#label) {
      position(this.label, label);
      this.label.dataset["side"] = label.side;
    }
    [this.#route, this.#label] = [route, label];
  }

  show({ connection: c, from, to, details, alone }: Arrow, live: Live | undefined, pinned: boolean, selected: boolean): void {
    const rate = live?.traffic.get(`${from} ${to}`) ?? live?.traffic.get(`${from} ${c.to}`) ?? 0;
    const order = c.order ? `${c.order}. ` : "", small = alone && rate > 0 ? [...details, Words.perSecond(rate)] : details;
    patchOnChange(this.label, [order, c.label, small], () => [h("span", {}, order && h("b", {}, order), c.label), ...small.flatMap((line) => [" ", h("small", {}, line)])]);
    setAttr(this.label, "aria-label", Words.arrow([order + c.label, ...small].join(" "), from, c.to));
    setAttr(this.label, "aria-pressed", String(selected));
    setAttr(this.label, "title", c.title);
    this.wire.classList.toggle("lit", selected || pinned);
    this.wire.classList.toggle("busy", rate > 0);
  }

  remove(): void {
    for (const element of [this.wire, this.label]) element.remove();
  }
}
