// The content of boxes and notes.

import type { Cell } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import { patchOnChange, type Content } from "../dom";
import type { BoxState, Live } from "../playback";
import type { Pin } from "../analysis";
import { roleIcon } from "./icons";
import { shortName, type Box } from "./shapes";

export interface BoxView {
  readonly live: Live | undefined;
  /** From afar, machines are too small to be chosen, by pointer or by keyboard. */
  readonly far: boolean;
  readonly blame: string;
  /** The pins that sit on its machines. */
  readonly pins: readonly Pin[];
  /** The selected machine, "" for the box itself, or undefined if the box is not selected. */
  readonly selected: string | undefined;
}

const cellsShown = 3;

export const pinButton = (p: Pin): HTMLElement =>
  h("button", { type: "button", class: "pin", "data-pin": p.number, "data-tone": p.tone, title: p.text, "aria-label": Words.step(p.number, p.text) }, String(p.number));

function cells(row: readonly Cell[] = []): HTMLElement {
  return h("span", { class: "cells" }, ...row.slice(-cellsShown).map((c) => h("span", { "data-mark": c.mark, "data-ink": (c.epoch ?? 0) % 3, title: c.text }, c.text)));
}

function machine(box: Box, m: Box["machines"][number], { live, far, pins, selected }: BoxView, log: BoxState["log"]): HTMLElement {
  const state = live?.machines.get(m.name), health = state?.health ?? "up", status = health === "up" ? (state?.status ?? "") : Words.health[health];
  const name = [m.name, m.tag, status].filter(Boolean).join(" ");
  const props = { "data-machine": m.name, "data-health": health, "data-leads": state?.leads, "aria-pressed": String(selected === m.name), "aria-label": name, title: name };
  const split = live?.cuts.some((pair) => pair.includes(m.tag));
  return h("span", { class: "seat", "data-key": m.name, "data-split": split },
    h("button", { type: "button", class: "machine", tabindex: far || selected === undefined ? -1 : 0, ...props }, h("b", {}, m.short), " ", m.tag && h("small", {}, m.tag), box.rows && h("em", {}, status)),
    box.rows && cells(log?.rows.get(m.name)),
    ...pins.filter((p) => p.machine === m.name).map(pinButton));
}

export function drawBox(card: HTMLElement, box: Box, view: BoxView): void {
  const { component: c, subtitle, stacked, rows, machines, lines, connected } = box, { live } = view;
  const state = [live?.boxes.get(box.name), machines.map((m) => live?.machines.get(m.name)), live?.cuts];
  patchOnChange(card, [c.name, c.role, c.engine, subtitle, stacked, rows, machines, lines, connected, state, { ...view, live: undefined }], () => boxContent(box, view));
}

function boxContent(box: Box, view: BoxView): Content[] {
  const { component: c } = box, state = view.live?.boxes.get(box.name), log = state?.log;
  return [
    h("div", { class: "head", "data-stacked": box.stacked }, roleIcon(c.role, c.engine), h("b", { class: "name" }, box.name), h("small", { title: box.subtitle }, box.subtitle)),
    h("div", { class: "body", "data-rows": box.rows },
      box.rows && h("small", {}, log?.title ?? ""),
      box.machines.length > 0 && h("div", { class: "machines" }, ...box.machines.map((m) => machine(box, m, view, log))),
      ...box.lines.map((line) => h("code", {}, line))),
    h("div", { class: "foot", title: state?.note },
      view.blame && h("b", {}, view.blame),
      h("span", { "data-tone": box.connected && state?.tone }, box.connected ? (state?.note ?? "") : Words.notConnected)),
    ...["top", "right", "bottom", "left"].map((side) => h("i", { class: "port", "data-port": side, title: Words.dragToConnect })),
    !box.rows && log && view.selected !== undefined &&
      h("div", { class: "drawer", "data-key": "log" }, h("small", {}, log.title), ...Array.from(log.rows, ([name, row]) => h("div", {}, h("b", {}, shortName(name)), cells(row)))),
  ];
}
