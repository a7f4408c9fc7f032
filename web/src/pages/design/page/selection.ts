// Finds what is selected in the design.

import type { DesignDescription } from "../../../base/bridge/schema";
import type { Selection } from "../workspace";

/** The lines of the text that a selection stands for; undefined if the design no longer has it. */
export function linesOf(selection: Selection, { components, connections, incidents, notes }: DesignDescription): number[] | undefined {
  if (selection.kind === "note") return notes.some((n) => n.name === selection.name) ? [] : undefined;
  if (selection.kind === "incident") return incidents.some((i) => i.line === selection.line) ? [selection.line] : undefined;
  if (selection.kind === "arrow") {
    const arrow = connections.find((c) => c.id === selection.id);
    return arrow && [arrow.line];
  }
  const box = components.find((c) => c.name === selection.name);
  return box && [box.line, ...box.handlers.flatMap((handler) => handler.statements.map((s) => s.line)), ...connections.filter((c) => c.to === box.name).map((c) => c.line)];
}

/** The selection, less whatever the design no longer has. */
export function remaining(selection: Selection, description: DesignDescription): Selection | undefined {
  if (!linesOf(selection, description)) return undefined;
  if (selection.kind !== "box" || !selection.machine) return selection;
  return description.components.some((c) => c.machines.includes(selection.machine)) ? selection : { ...selection, machine: "" };
}
