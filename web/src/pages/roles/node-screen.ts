// The screen of a round in progress: the node's data and messages, and its question or the waiting state.

import type { RoundTurn, Seat, SeatMessage, SeatNode } from "../../base/bridge/schema";
import { fill, h, newId, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/roles";
import { Words } from "../../base/words/roles";
import { dataCard, listMessages } from "./node-view";

const same = (a: SeatMessage, b: SeatMessage | undefined): boolean => JSON.stringify({ ...a, current: false }) === JSON.stringify({ ...b, current: false });

export class NodeScreen {
  readonly element: HTMLElement;
  /** The question, or the text of the waiting state. */
  readonly heading = h("h2", { id: newId(), tabindex: -1 });
  readonly #data = h("section", { class: "rp-data", tabindex: 0, "aria-label": Words.yourData });
  readonly #list = h("ol", { class: "rp-messages", tabindex: 0, "aria-label": Words.yourMessages });
  readonly #above = h("p");
  readonly #offers = h("div", { class: "rp-offers" });
  readonly #extra = h("div", { class: "rp-extra" });
  readonly #ask = h("section", { class: "rp-ask", "aria-labelledby": this.heading.id }, this.#above, this.heading, this.#offers, this.#extra);
  #messages: readonly SeatMessage[] = [];
  #shownNode = "";
  #shownTurn = "";

  /** seat is undefined for a spectator. */
  constructor(
    seat: Seat | undefined,
    private readonly answer: (q: number, option: string) => void,
  ) {
    this.element = h("div", { class: "rp-node" },
      h("div", { class: "rp-who" },
        h("h1", {}, seat ? Say.youAre(seat.role) : Words.watching), h("p", {}, seat ? Words.onlyYours : Words.hiddenUntilEnd), seat && h("p", { class: "job" }, seat.job)),
      h("div", { class: "rp-knows" }, seat && this.#data, seat && h("section", { class: "rp-inbox" }, h("h2", {}, Words.yourMessages), this.#list)),
      this.#ask);
    // The list's height depends on the question, and on the window.
    new ResizeObserver(() => this.#scrollToNewest()).observe(this.#list);
  }

  /** Shows the node's data and messages. Returns the text of the messages that are new. */
  showNode(node: SeatNode): string {
    const key = JSON.stringify(node);
    if (key === this.#shownNode) return "";
    this.#shownNode = key;
    const rows = listMessages(this.#list, node.messages, true), firstNew = node.messages.findIndex((m, i) => !same(m, this.#messages[i]));
    const arrived = firstNew < 0 ? [] : rows.slice(firstNew);
    arrived.forEach((row, i) => {
      row.classList.add("new");
      row.style.setProperty("--order", String(Math.min(i, 4)));
    });
    this.#messages = node.messages;
    fill(this.#data, dataCard(node, Words.yourData));
    this.#scrollToNewest();
    return arrived.map((row) => row.textContent).join(". ");
  }

  /** Shows the question if the turn has one, and otherwise the waiting state with extra. Returns whether that changed the screen. */
  showTurn(turn: RoundTurn | undefined, down: boolean, extra: HTMLElement | undefined): boolean {
    const asked = turn?.offers?.length ? turn : undefined, shownExtra = asked ? undefined : extra;
    if (this.#extra.firstChild !== (shownExtra ?? null)) fill(this.#extra, shownExtra);
    const key = JSON.stringify(asked ?? down);
    if (key === this.#shownTurn) return false;
    this.#shownTurn = key;
    this.#ask.toggleAttribute("data-waiting", !asked);
    setText(this.#above, asked ? Words.yourTurn : Words.othersChoose);
    setText(this.heading, asked?.text ?? (down ? Words.youCrashed : Words.waiting));
    fill(this.#offers, ...(asked?.offers ?? []).map(({ option, label, detail }) =>
      h("button", { type: "button", class: "rp-option", "data-option": option, click: () => asked && this.answer(asked.q, option) }, h("b", {}, label), " ", h("small", {}, detail))));
    return true;
  }

  #scrollToNewest(): void {
    this.#list.scrollTop = this.#list.scrollHeight;
  }
}
