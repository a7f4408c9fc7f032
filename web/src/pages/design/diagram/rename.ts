// Edits a box's name or a note's text in place.

import { h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import { withValue } from "../description";
import { position } from "./geometry";
import type { Scene } from "./scene";

export function editInPlace(scene: Scene, name: string): void {
  const { workspace, camera } = scene, rect = scene.places.peek().get(name), note = scene.shapes.peek().notes.find((n) => n.name === name)?.note;
  const gesture = note?.rewrite ?? scene.box(name)?.component.rename, old = note?.text ?? name;
  if (!rect || !gesture) return;
  const props = { class: "ql-in editor", "aria-label": note ? Words.noteText : Words.newName(name) };
  const field: HTMLInputElement | HTMLTextAreaElement = note ? h("textarea", props) : h("input", { ...props, autocapitalize: "none", spellcheck: "false", enterkeyhint: "done" });
  camera.reveal(rect);
  const at = camera.toScreen(rect), w = Math.max(at.w, 160);
  position(field, note ? { ...at, w, h: Math.max(at.h, 88) } : { x: at.x, y: at.y - at.h / 2 + 16, w, h: 32 });
  let finished = false;
  const finish = async (keep: boolean): Promise<void> => {
    if (finished) return;
    finished = true;
    const value = field.value.trim(), wasSelected = scene.elementOf(workspace.selection.peek()) === scene.cards.get(name);
    if (document.activeElement === field) scene.focus();
    field.remove();
    if (!keep || !value || value === old) return;
    const renamed = await workspace.edit(withValue(gesture, value)), now = workspace.selection.peek();
    if (!renamed || note || !wasSelected || scene.elementOf(now)) return;
    workspace.selection.value = scene.selectionOf(renamed);
    if (document.activeElement === scene.surface) scene.focus();
  };
  field.addEventListener("blur", () => void finish(true));
  (field as HTMLElement).addEventListener("keydown", (e) => {
    e.stopPropagation();
    if (e.isComposing || (e.key !== "Enter" && e.key !== "Escape")) return;
    e.preventDefault();
    void finish(e.key === "Enter");
  });
  field.value = old;
  scene.surface.append(field);
  field.focus({ preventScroll: true });
  field.select();
}
