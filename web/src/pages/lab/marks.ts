// Draws notes in the editor: executed lines with their effects, and each error below its line.

import { StateEffect, StateField, type Range, type Text } from "@codemirror/state";
import { Decoration, EditorView, WidgetType, type DecorationSet } from "@codemirror/view";
import { h } from "../../base/dom/dom";
import { eachError, type Notes } from "./notes";

/** A line in a loop can have many effects. This many of the last ones are shown. */
const maxEffects = 3;

class Label extends WidgetType {
  constructor(readonly kind: "effect" | "problem", readonly text: string) {
    super();
  }

  override eq(other: Label): boolean {
    return other.kind === this.kind && other.text === this.text;
  }

  toDOM(): HTMLElement {
    return h(this.kind === "effect" ? "span" : "div", { class: this.kind }, this.text);
  }
}

function decorate({ executed, suspect, problem }: Notes, doc: Text): DecorationSet {
  const ranges: Range<Decoration>[] = [], effects = new Map<number, string[]>();
  const exists = (line: number): boolean => line >= 1 && line <= doc.lines;
  for (const { line, effect } of executed) if (exists(line)) effects.set(line, [...(effects.get(line) ?? []), ...(effect ? [effect] : [])]);
  for (const [line, all] of effects) {
    const { from, to } = doc.line(line), text = (all.length > maxEffects ? ["…", ...all.slice(-maxEffects)] : all).join("; ");
    ranges.push(Decoration.line({ class: "ran" }).range(from));
    if (text) ranges.push(Decoration.widget({ widget: new Label("effect", text), side: 1 }).range(to));
  }
  if (exists(suspect)) ranges.push(Decoration.line({ class: "suspect" }).range(doc.line(suspect).from));
  for (const { line, text } of problem ? eachError(problem) : []) {
    const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines));
    ranges.push(Decoration.line({ class: "wrong" }).range(from), Decoration.widget({ widget: new Label("problem", text), side: 2, block: true }).range(to));
  }
  return Decoration.set(ranges, true);
}

export const setNotes = StateEffect.define<Notes>();

/** Notes follow their lines through edits, until the next run replaces them. */
export const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(old, transaction) {
    for (const effect of transaction.effects) if (effect.is(setNotes)) return decorate(effect.value, transaction.newDoc);
    return old.map(transaction.changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});
