// The debrief of a round: the verdict, the lessons, what each node saw, and what happened.

import type { Debrief, DebriefLesson, Seat, SeatNode } from "../../base/bridge/schema";
import { fill, h, newId } from "../../base/dom/dom";
import { drawSign, FEW } from "../../drawing/draw/icon";
import * as Say from "../../base/words/roles";
import { Words } from "../../base/words/roles";
import { dataCard, listMessages } from "./node-view";
import { StepList } from "./step-list";

/** The seats as the reader knows them. */
export interface Table {
  seats: readonly Seat[];
  /** The reader's seat, or -1. */
  seat: number;
  names: readonly (string | undefined)[];
}

const signs = { safe: FEW.ok, lucky: "M10 3L18 16.5H2ZM10 8V11.5M10 14h.01", violated: FEW.no };

export const verdictLabel = ({ verdict, label }: Pick<Debrief, "verdict" | "label">): HTMLElement =>
  h("p", { class: "rp-verdict", "data-verdict": verdict }, drawSign(signs[verdict]), label);

/** The lead is left out if the headline above it already names the choice. */
export function lessonNote({ kind, lead, text }: DebriefLesson, headline: string): HTMLElement {
  const repeats = text !== "" && headline.startsWith(lead.split(/\.(?: |$)/)[0] ?? "");
  return h("div", { class: "rp-lesson", "data-kind": kind }, h("small", {}, Words[kind]), h("p", {}, !repeats && h("b", {}, lead, " "), text));
}

/** A tile for each node, which opens its data and messages below the tiles. */
function nodeTiles({ nodes, steps }: Debrief, { seats, seat, names }: Table): HTMLElement {
  const seen = h("div", { class: "rp-seen", id: newId() });
  const tile = (node: SeatNode): HTMLElement => {
    const name = seats[node.seat]?.name ?? "", mine = node.seat === seat, player = !mine && names[node.seat];
    const click = (): void => {
      const opens = button.getAttribute("aria-expanded") === "false";
      for (const t of tiles) t.setAttribute("aria-expanded", String(opens && t === button));
      if (!opens) return fill(seen);
      const list = h("ol", { class: "rp-messages" });
      listMessages(list, node.messages.map((m) => ({ ...m, current: false })), mine);
      fill(seen, dataCard(node, mine ? Words.yourData : Say.dataOf(name)), h("h2", {}, mine ? Words.yourMessages : Say.messagesOf(name)), list);
    };
    const blamed = steps.some((s) => s.kind === "blamed" && s.seat === node.seat);
    const button = h("button", { type: "button", "data-seat": node.seat, "data-blamed": blamed, "data-down": node.down, "aria-expanded": "false", "aria-controls": seen.id, click },
      h("b", {}, mine ? Say.you(name) : name), player && h("small", {}, player), h("span", {}, node.sheet.status), h("small", {}, node.sheet.brief),
      node.down && h("small", { class: "fault" }, Words.crashed));
    return button;
  };
  const tiles = nodes.map(tile);
  return h("section", { class: "rp-nodes" }, h("h2", {}, Words.nodes), h("div", { class: "rp-tiles", "data-count": tiles.length }, ...tiles), seen);
}

/** actions stay in reach while the debrief scrolls, and more follow it. */
export function debriefView(debrief: Debrief, table: Table, actions: HTMLElement, more: HTMLElement,
  steps = new StepList(debrief, table.seat, table.names)): HTMLElement {
  const { title, text, violations, lessons } = debrief;
  return h("div", { class: "rp-debrief" },
    h("section", { class: "rp-result" },
      verdictLabel(debrief), h("h1", { tabindex: -1 }, title), h("p", {}, text),
      violations.length > 0 && h("details", {},
        h("summary", {}, Say.violated(violations.map((v) => v.name))), h("ul", {}, ...violations.map((v) => h("li", {}, h("b", {}, v.name, ": "), v.text)))),
      ...lessons.map((l) => lessonNote(l, title))),
    h("div", { class: "rp-account" }, steps.element, nodeTiles(debrief, table)),
    more, actions);
}
