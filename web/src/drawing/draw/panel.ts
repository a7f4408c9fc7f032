// Panels, as HTML. A panel has a fixed kind and rows of cells; values that the last step changed are washed.

import type { Panel } from "../../base/bridge/schema";
import { renderLog } from "./log";
import { renderQueue, renderTable } from "./table";
import { Words } from "../../base/words/drawing";

type Render = (host: HTMLElement, p: Panel, before?: Panel) => void;

const common: Readonly<Partial<Record<Panel["kind"], Render>>> = { log: renderLog, queue: renderQueue, table: renderTable };

/** What a host is to show, once what draws it has come. */
const waiting = new WeakMap<HTMLElement, readonly [Panel, Panel | undefined]>();
let rare: Render | undefined;

/** Brings what draws the panels that few protocols have, if there is one. */
export async function bringRare(panels: readonly Panel[]): Promise<void> {
  if (panels.some((p) => p.rows.length > 0 && !common[p.kind])) rare = (await import("./rare")).renderRare;
}

/** Draws a panel's content into host. before: the same panel before the last step, for what has changed since. */
export function renderPanel(host: HTMLElement, p: Panel, before?: Panel): void {
  if (p.rows.length === 0) {
    nothing(host);
    return;
  }
  (common[p.kind] ?? rare ?? wait)(host, p, before);
}

function wait(host: HTMLElement, p: Panel, before?: Panel): void {
  const first = !waiting.has(host);
  waiting.set(host, [p, before]);
  if (first) {
    void bringRare([p]).then(() => {
      const now = waiting.get(host);
      if (now) rare?.(host, ...now);
    });
  }
}

function nothing(host: HTMLElement): void {
  if (host.firstElementChild?.className === "ql-none") return;
  const e = document.createElement("p");
  e.className = "ql-none";
  e.textContent = Words.nothingYet;
  host.replaceChildren(e);
}
