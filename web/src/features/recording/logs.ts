// The aligned logs of a recording's servers, below the diagram. They are one card of the stage, drawn by itself.

import type { Card, Frame } from "../../base/bridge/schema";
import { h, setText } from "../../base/dom/dom";
import { Width } from "../../base/dom/width";
import { Words } from "../../base/words/recording";
import { Picture } from "../../drawing/picture/picture";
import { staged } from "../../drawing/picture/renderers";
import type { Part, View } from "../../model/view/view";
import { citationsOf } from "./citations";

/** The share of the window's height above which the logs take their compact form. */
const heightShare = 0.24;

/** There is one for each group of servers that replicate a log. */
export const logCards = ({ frame }: View): Card[] => frame.stage?.cards.filter((c) => c.widgets?.[0]?.kind === "grid") ?? [];

/** The group of the selected event or host, or else of the latest citation that has one. */
function chooseCard(view: View): Card | undefined {
  const cards = logCards(view), lit = view.lit === undefined ? undefined : view.run.event(view.lit)?.n;
  const hosts = [lit, view.chosen?.kind === "node" ? view.chosen.id : undefined, ...citationsOf(view).flatMap((step) => step.pins).reverse()];
  return hosts.flatMap((host) => cards.filter((c) => c.widgets?.[0]?.lines?.some((line) => line.name === host)))[0] ?? cards[0];
}

export class Logs implements Part {
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  readonly #text = h("p", { class: "ql-vh" });
  readonly element = h("section", { class: "server-logs", role: "group", "aria-label": Words.serverLogs, hidden: true }, this.#text);
  readonly #picture = new Picture(this.#svg, () => this.#view && this.update(this.#view));
  readonly #width = new Width(this.element, () => this.#view && this.update(this.#view));
  #view: View | undefined;
  /** The picture is redrawn whenever its stage is a new object, so this is kept while the frame and the card stay. */
  #shown: { of: Frame; card: Card; frame: Frame } | undefined;

  constructor() {
    this.#svg.setAttribute("aria-hidden", "true");
    this.element.append(this.#svg);
  }

  update(view: View): void {
    this.#view = view;
    const card = chooseCard(view);
    this.element.hidden = !card;
    if (!card || !this.#width.px) return;
    if (this.#shown?.of !== view.frame || this.#shown.card !== card) {
      const stage = { cards: [card], legend: view.frame.stage?.legend ?? [], rows: true, thumbnail: [] };
      this.#shown = { of: view.frame, card, frame: { ...view.frame, links: [], stage } };
    }
    this.#picture.render({
      width: this.#width.px, height: 0, maxHeight: Math.round(heightShare * innerHeight), unscaled: true,
      decl: view.decl, frame: this.#shown.frame, t: view.t, flying: [], changed: new Set(),
    });
    if (!view.playing) setText(this.#text, staged()?.cardText(card) ?? "");
  }
}
