// Shows a fix as changes to the reader's files: "Line 3: change acks=1 to acks=all".

import type { Change, Place } from "../../base/bridge/schema";
import { h } from "../../base/dom/dom";
import { richText } from "../../figure/narration";
import * as Say from "../../base/words/configuration";
import type { Pasted } from "./pasted";

/** Text with its settings, which are in backticks, as code. */
export const withCode = (text: string): DocumentFragment => richText(text, new Set());

/** A button that shows a place in the text. */
export const placeButton = (place: Place, pasted: Pasted, reveal: (place: Place) => void): HTMLElement =>
  h("button", { type: "button", class: "line-link", click: () => reveal(place) }, pasted.nameOf(place));

/** made: the changes have been made already. */
export function changeList(changes: readonly Change[], pasted: Pasted, reveal: (place: Place) => void, made = false): HTMLElement {
  const describe = (c: Change): Node[] => {
    if (c.external) return [withCode(Say.elsewhere(c.new, c.in))];
    if (!c.line) return [withCode(Say.add(c.new, pasted.files[c.file]?.name || c.in, made))];
    return [placeButton(c, pasted, reveal), withCode(c.old ? Say.change(c.old, c.new, made) : Say.addAbove(c.new, made))];
  };
  return h("ul", { class: "line-changes" }, ...changes.map((c) => h("li", {}, ...describe(c), c.note && h("p", { class: "dim small" }, withCode(c.note)))));
}
