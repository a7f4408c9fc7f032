// The control for one setting: buttons for a few choices, a menu for more, and otherwise a field.

import type { DesignSetting } from "../../../base/bridge/schema";
import { h } from "../../../base/dom/dom";
import * as Say from "../../../base/words/design-inspector";
import { withValue } from "../description";
import { button } from "../dom";

/** Choices are buttons while their labels have at most this many characters in all. */
const maxButtonText = 22;

/** A longer value gets a line of its own. */
const maxFieldText = 12;

export function setting(s: DesignSetting): HTMLElement {
  const id = `design-${s.gesture.replaceAll(" ", "_")}`, named = { "aria-labelledby": id, "aria-describedby": `${id}-help` };
  const facts = [s.choices.length ? "" : Say.range(s.min, s.max), s.default && Say.defaultIs(s.default), s.initial && Say.startsAt(s.initial)].filter(Boolean).join(", ");
  return h("div", { class: [s.value, ...s.choices].some((v) => v.length > maxFieldText) ? "setting long" : "setting", "data-key": s.gesture },
    h("span", { id }, s.name),
    control(s, named),
    h("small", { id: `${id}-help` }, facts ? `${s.help} · ${facts}` : s.help),
  );
}

function control({ choices, value, gesture, type, min, max }: DesignSetting, named: Record<string, string>): HTMLElement {
  const field = { class: "ql-in", "data-sets": gesture, "data-value": value, ...named };
  if (choices.length === 0) {
    const kind = type === "int" ? { type: "number", min: min || undefined, max: max || undefined } : { autocapitalize: "off", spellcheck: "false" };
    return h("input", { ...field, ...kind, value, autocomplete: "off" });
  }
  if (choices.length > 4 || choices.join("").length > maxButtonText) return h("select", field, ...choices.map((c) => h("option", { value: c, selected: c === value }, c)));
  return h("div", { class: "ql-seg", role: "group", ...named }, ...choices.map((c) => button(c, { "data-gesture": withValue(gesture, c), "aria-pressed": String(c === value) })));
}
