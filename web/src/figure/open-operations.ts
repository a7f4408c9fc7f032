// The list of operations that are waiting for a response. It is hidden while there are none, so it belongs last in its column.

import { fill, h, setText } from "../base/dom/dom";
import { prose } from "../model/engine/sentences";
import { span } from "../model/engine/time";
import type { Part, View } from "../model/view/view";
import { number } from "../base/words/numbers";
import { Words } from "../base/words/player";

/** The maximum number of rows, oldest operation first. If there are more, the heading shows the total. */
const maxRows = 8;

export class Operations implements Part {
  readonly element = h("section", { class: "ql-p pending expert", hidden: true, role: "group", "aria-label": Words.openOperations });
  readonly #count = h("small");
  readonly #list = h("ul", { class: "ops" });
  #renderedKey = "";

  constructor() {
    this.element.append(h("h2", { class: "ql-h" }, h("span", {}, Words.openOperations), this.#count), this.#list);
  }

  update({ frame, t, nodes }: View): void {
    const all = frame.ops ?? [];
    this.element.hidden = all.length === 0;
    setText(this.#count, all.length > maxRows ? number(all.length) : "");
    const items = all.slice(0, maxRows).map((o) => ({ text: `${o.client} ${o.text}`, since: span(Math.max(0, t - o.since)) }));
    const key = JSON.stringify(items);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    fill(this.#list, ...items.map((o) => h("li", {}, h("span", {}, prose(o.text, nodes)), h("small", { class: "faint" }, o.since))));
  }
}
