// The legend above the space-time diagram while an event is highlighted: the event, and the line styles of its causes and consequences. It
// is loaded on first use.

import type { RunEvent } from "../base/bridge/schema";
import { h } from "../base/dom/dom";
import { named } from "../model/engine/names";
import { icon } from "../drawing/draw/index";
import { sentence } from "../model/engine/sentences";
import type { View } from "../model/view/view";
import { Words } from "../base/words/player";

const NS = "http://www.w3.org/2000/svg";

/** What began a step of a recording. */
const headlineOf = (e: RunEvent): string => (e.asides ?? e.notes)?.[0] ?? "";

export function legend(view: View, event: number, clearHighlight: () => void): (Node | string)[] {
  const e = view.run.event(event);
  if (!e) return [];
  const summary = view.decl.recording ? headlineOf(e)
    : (named(sentence(e, view.run, view.mine.has(event)), view.nodes).split(/(?<=\.)\s/, 1)[0]?.replace(/\.$/, "") ?? "");
  return [h("span", { class: "what" }, `${Words.whyOf} `, h("b", {}, summary)), line("cause"), Words.causes, line("effect"), Words.consequences,
    h("button", { type: "button", class: "ql-b quiet tiny", "aria-label": Words.putTheLightOut, click: clearHighlight }, icon("close"))];
}

function line(cls: string): SVGSVGElement {
  const svg = document.createElementNS(NS, "svg"), path = document.createElementNS(NS, "path");
  for (const [k, v] of [["width", "26"], ["height", "8"], ["aria-hidden", "true"]] as const) svg.setAttribute(k, v);
  svg.setAttribute("class", "ql-fig key");
  path.setAttribute("class", cls);
  path.setAttribute("d", "M0 4H26");
  svg.append(path);
  return svg;
}

/** A two- or three-word label for an event. */
export function nameOf(e: RunEvent | undefined, { decl }: View): string {
  if (e && decl.recording) return headlineOf(e).replace(/^(.{60}).+/su, "$1…");
  const kind = (e?.x ?? "").split(" ", 1)[0] ?? "";
  switch (e?.k) {
    case "recv":
    case "lost":
      return `${kind} from ${e.from}`;
    case "start":
      return `${e.n} starts`;
    case "command":
    case "action":
      return e.x ?? "";
    default:
      return kind;
  }
}
