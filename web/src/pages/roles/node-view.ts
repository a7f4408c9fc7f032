// What one node knows: the card with its data, and its list of messages.

import type { SeatMessage, SeatNode, SheetChip } from "../../base/bridge/schema";
import { fill, h } from "../../base/dom/dom";
import { drawSign, icon } from "../../drawing/draw/icon";
import * as Say from "../../base/words/roles";
import { Words } from "../../base/words/roles";

const database = "M4 5a6 2.3 0 1 0 12 0A6 2.3 0 1 0 4 5v10a6 2.3 0 0 0 12 0V5M4 10a6 2.3 0 0 0 12 0";
/** The number of colors for epochs in tokens.css. */
const inks = 6;

function chip({ text, note, style, mark, epoch }: SheetChip): HTMLElement {
  const element = h("span", { class: "rp-chip", "data-style": style || undefined, "data-mark": mark }, text, note && " ", note && h("small", {}, note));
  if (epoch > 0) element.style.setProperty("--tone", `var(--ql-e${((epoch - 1) % inks) + 1})`);
  return element;
}

export function dataCard({ sheet, down }: SeatNode, heading: string): HTMLElement {
  return h("div", { class: "rp-card", "data-down": down },
    h("h2", {}, drawSign(database), heading, down && h("span", { class: "fault" }, Words.crashed)),
    h("dl", {}, ...sheet.lines.map(({ name, chips, note, mark }) =>
      h("div", { "data-mark": mark }, h("dt", {}, name), h("dd", {}, ...chips.map(chip), note && h("small", {}, note))))),
    (sheet.footer || sheet.footerNote) && h("p", { "data-mark": sheet.footerMark },
      sheet.footerIcon === "lock" && icon("lock"), h("span", {}, sheet.footer), h("b", {}, sheet.footerNote)));
}

function origin({ kind, peers }: SeatMessage, mine: boolean): string {
  switch (kind) {
    case "from": return Say.from(peers);
    case "to": return Say.to(peers);
    case "choice": return mine ? Words.youChose : Words.chose;
    case "protocol": return Words.automatic;
    default: return Words[kind];
  }
}

function messageRow(message: SeatMessage, mine: boolean): HTMLElement {
  const { kind, head, text, times, current } = message;
  return h("li", { "data-kind": kind, "aria-current": current && "true" },
    h("small", {}, origin(message, mine)), " ",
    h("span", {}, head && h("b", {}, head, text && ": "), text, kind === "crash" && Words.crashes, kind === "restart" && Words.restarts),
    times > 1 && " ", times > 1 && h("small", {}, Say.times(times)));
}

/** Fills a list with messages, and returns their rows. mine: the reader plays this node. */
export function listMessages(list: HTMLElement, messages: readonly SeatMessage[], mine: boolean): HTMLElement[] {
  const rows = messages.map((m) => messageRow(m, mine));
  list.style.setProperty("--origin-length", String(Math.max(0, ...messages.map((m) => origin(m, mine).length))));
  fill(list, ...rows, rows.length === 0 && h("li", { class: "faint" }, Words.noMessages));
  return rows;
}
