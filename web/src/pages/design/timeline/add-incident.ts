// The button that adds an incident, and its menu. It names no time, since the load and other incidents can move it off the playhead.

import type { DesignFault } from "../../../base/bridge/schema";
import { effect } from "@preact/signals-core";
import { fill, h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-run";
import { addIncident } from "../faults";
import type { Workspace } from "../workspace";

export function addIncidentOf(workspace: Workspace): HTMLElement {
  const { design, playback, selection } = workspace;
  const button = h("button", { type: "button", class: "ql-b", id: "design-add-incident", "aria-haspopup": "dialog", "aria-expanded": "false", click: () => (menu.hidden ? open() : close()) }, Words.plusIncident);
  const menu = h("div", { class: "ql-menu", role: "dialog", "aria-label": Words.addIncident, hidden: true }), element = h("div", { class: "add" }, button, menu);

  function close(): void {
    menu.hidden = true;
    button.setAttribute("aria-expanded", "false");
  }

  function open(): void {
    const boxes = design.description.peek()?.components.filter((c) => c.faults.length) ?? [], selected = selection.peek(), kinds = h("div");
    const first = boxes.find((c) => selected?.kind === "box" && c.name === selected.name) ?? boxes.find((c) => c.engine) ?? boxes[0];
    if (!first) return workspace.notify(Words.addBoxFirst);
    // The playhead must not move on while the reader chooses.
    if (playback.playing.peek()) playback.toggle();
    const where = h("select", { class: "ql-in", change: () => list() }, ...boxes.flatMap((c) => [c.name, ...(c.machines.length > 1 ? c.machines : [])].map((name) => h("option", { value: name }, name === c.name ? name : `\u2003${name}`))));
    where.value = (selected?.kind === "box" && first.machines.length > 1 && first.machines.includes(selected.machine) && selected.machine) || first.name;
    function list(): void {
      const name = where.value, box = boxes.find((c) => c.name === name || c.machines.includes(name));
      if (!box) return;
      const add = (fault: DesignFault): void => {
        close();
        button.focus();
        selection.value = { kind: "box", name: box.name, machine: name === box.name ? "" : name };
        void addIncident(workspace, box, fault);
      };
      fill(kinds, ...box.faults.filter((f) => name === box.name || !f.whole).map((f) => h("button", { type: "button", "data-fault": f.kind, click: () => add(f) }, h("b", {}, f.title), h("small", {}, f.help))));
    }
    list();
    fill(menu, h("label", {}, Words.where, where), kinds);
    menu.hidden = false;
    button.setAttribute("aria-expanded", "true");
    where.focus();
  }

  element.addEventListener("keydown", (e) => {
    if (e.key !== "Escape" || menu.hidden) return;
    e.stopPropagation();
    close();
    button.focus();
  });
  for (const type of ["pointerdown", "focusin"]) addEventListener(type, (e) => !menu.hidden && !e.composedPath().includes(element) && close(), true);
  effect(() => void (button.disabled = playback.previewed.value !== undefined));
  return element;
}
