// The steps of the request that the reader follows.

import type { PathStep, RequestPath } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import { moment } from "../../../model/engine/time";
import * as Say from "../../../base/words/design-verdict";
import { Words } from "../../../base/words/design-verdict";
import { button } from "../dom";
import { coded, link, sentence } from "./text";
import type { Followed } from "./verdicts";

/** How much of a path shows: its worst step, its key steps or all. */
export type Extent = "worst" | "key" | "all";

function steps(path: RequestPath, extent: Extent, chosen: number): HTMLElement {
  const key = path.steps.filter((s) => s.key), worst = key.find((s) => s.tone === "harm") ?? key.at(-1);
  const item = (s: PathStep): HTMLElement => {
    const index = path.steps.indexOf(s), named = s.text.startsWith(`${s.machine} `);
    return h("li", { "data-key": String(index) }, h("button", { type: "button", "data-step": String(index), "data-tone": s.tone, "aria-current": index === chosen ? "true" : undefined },
      h("span", { class: s.key ? "verdict-pin" : "verdict-dot" }, s.key ? String(key.indexOf(s) + 1) : ""),
      h("span", {}, h("b", {}, named ? s.machine : ""), ...coded(named ? s.text.slice(s.machine.length) : s.text)),
      h("small", {}, moment(s.t)),
    ));
  };
  return h("ol", {}, ...(extent === "all" ? path.steps : key.filter((s) => extent === "key" || s === worst)).map(item));
}

const idField = (): HTMLElement => h("form", { "data-key": "id" },
  h("input", { class: "ql-in", name: "request", placeholder: Words.example, "aria-label": Words.requestId, autocomplete: "off", spellcheck: "false", required: true }),
  button(Words.follow, { type: "submit" }),
);

export function pathSection(followed: Followed | undefined, extent: Extent, chosen: number): HTMLElement {
  const path = followed?.path, section = h("section", { class: "verdict-path", "data-key": "path" });
  const toggle = path && (extent === "key" ? link(Say.allSteps(path.steps.length + path.omitted), "steps") : link(Words.keySteps, "steps"));
  section.append(h("header", {}, h("h3", {}, followed?.id && !followed.error ? Say.whereWent(followed.id) : Words.followOne), toggle ?? ""));
  if (path) section.append(steps(path, extent, chosen));
  if (followed && !(path && extent === "worst")) {
    const gap = path?.omitted && extent === "all" ? ` ${Say.omitted(path.omitted)}` : "";
    section.append(h("p", { class: "verdict-note", role: "status" }, followed.error ? sentence(followed.error) : path ? path.outcome + gap : Words.replaying));
  }
  if (extent !== "worst") section.append(idField());
  return section;
}
