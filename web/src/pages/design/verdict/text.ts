// The engine's sentences, as elements.

import { h } from "../../../base/dom/dom";

/** Sets what is in backticks as code. */
export const coded = (text: string): (HTMLElement | string)[] => text.split("`").map((s, i) => (i % 2 ? h("code", {}, s) : s));

export { sentence } from "../../../base/words/design-verdict";

/** A button that looks like a link. */
export const link = (label: string, does: string, props: Record<string, string> = {}): HTMLElement =>
  h("button", { type: "button", class: "verdict-link", "data-do": does, "data-key": does, ...props }, label);
