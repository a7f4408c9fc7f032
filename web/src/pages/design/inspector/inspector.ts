// The settings of whatever is selected. A control says what it does in a data attribute: data-gesture (a button), data-sets (a field),
// data-selects (selects a connection), data-connect (a box's offers) or data-inside (a part).

import { effect } from "@preact/signals-core";
import { withValue } from "../description";
import type { Diagram } from "../diagram/diagram";
import { patch, resetField } from "../dom";
import type { Workspace } from "../workspace";
import { contentOf } from "./content";

export function mountInspector(root: HTMLElement, workspace: Workspace, diagram: Diagram): void {
  const { design, selection, playback } = workspace;
  effect(() => {
    const description = design.description.value, selected = selection.value;
    patch(root, ...(description && selected ? contentOf(selected, description, workspace.graded) : []));
  });
  /** Keeps the focus in the panel if the control that had it is gone. */
  const refocus = (): void => {
    if (document.activeElement === document.body) root.querySelector("h2")?.focus();
  };
  root.addEventListener("click", (e) => {
    const control = e.target instanceof Element ? e.target.closest("button") : null, { gesture, selects, connect, inside } = control?.dataset ?? {};
    if (gesture) void workspace.edit(gesture).then(refocus);
    else if (connect) diagram.offerConnections(connect);
    else if (inside) playback.lookInside(inside);
    else if (selects) {
      selection.value = { kind: "arrow", id: selects };
      refocus();
    }
  });
  async function set(field: HTMLInputElement | HTMLSelectElement, gesture: string): Promise<void> {
    const before = selection.peek(), { then } = field.dataset, typed = withValue(gesture, field.value.trim());
    const name = await workspace.edit(then ? `${typed} ${then}` : typed), after = design.description.peek();
    resetField(field);
    if (name) selection.value = { kind: "box", name, machine: "" };
    else if (name !== undefined && before?.kind === "incident") {
      // An incident that has moved is on another line.
      const moved = after?.incidents.find((i) => i.label === field.dataset["incident"]);
      selection.value = moved && { kind: "incident", line: moved.line };
    }
  }
  root.addEventListener("change", ({ target: field }) => {
    if ((field instanceof HTMLInputElement || field instanceof HTMLSelectElement) && field.dataset["sets"]) void set(field, field.dataset["sets"]);
  });
}
