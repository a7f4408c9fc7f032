// Undo and redo, by button and by keyboard.

import { effect } from "@preact/signals-core";
import { setAttr } from "../../../base/dom/dom";
import type { Design } from "../design";
import { part } from "../dom";

/** A text field has its own history. */
const isField = (target: unknown): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || target.matches("textarea, input:not([type=checkbox], [type=radio], [type=range])"));

export function mountHistory(design: Design): void {
  part("undo").addEventListener("click", () => void design.undo());
  part("redo").addEventListener("click", () => void design.redo());
  effect(() => {
    setAttr(part("undo"), "aria-disabled", String(!design.canUndo.value));
    setAttr(part("redo"), "aria-disabled", String(!design.canRedo.value));
  });
  addEventListener("keydown", (e) => {
    const key = e.key.toLowerCase();
    if (!(e.ctrlKey || e.metaKey) || e.altKey || (key !== "z" && key !== "y") || isField(e.composedPath()[0])) return;
    e.preventDefault();
    e.stopPropagation();
    void (key === "y" || e.shiftKey ? design.redo() : design.undo());
  }, true);
}
