// The targets and the counts of harm, with what the run measured.

import type { DesignTarget } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import * as Say from "../../../base/words/design-verdict";
import { Words } from "../../../base/words/design-verdict";
import type { Row } from "./summary";

const marks = { met: "✓", missed: "✕", unmeasured: "–", harmed: "✕", noted: "!", counted: "·" };

export function checklist(rows: readonly Row[], targets: readonly DesignTarget[]): HTMLElement {
  return h("ul", { class: "verdict-checks" }, ...rows.map((row, i) => {
    const bound = row.sign ? targets.find((t) => t.line === row.line)?.bound : undefined;
    const field = bound && h("input", {
      "data-bound": bound.gesture, "data-value": bound.value, value: bound.value, size: String(Math.max(2, bound.value.length)), "aria-label": Say.boundOf(row.label),
      autocomplete: "off", spellcheck: "false",
    });
    return h("li", { class: row.state, "data-goal": row.name, "data-key": `${row.name} ${rows.slice(0, i).filter((r) => r.name === row.name).length}` },
      h("span", { role: "img", "aria-label": Words[row.state] }, marks[row.state]),
      h("span", {}, `${row.label} ${row.sign} `, field ?? row.bound),
      row.id ? h("button", { type: "button", class: "verdict-link", "data-follow": row.id, title: Say.followId(row.id) }, row.got) : h("b", {}, row.got),
    );
  }));
}
