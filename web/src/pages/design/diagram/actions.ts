// What can be done to the selection, as a floating toolbar and as a menu.

import type { DesignComponent, DesignFault } from "../../../base/bridge/schema";
import { effect } from "@preact/signals-core";
import { h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import { patchOnChange } from "../dom";
import { addIncident, victimOf } from "../faults";
import { undoAction } from "../undo-action";
import { offersBetween, type Connector } from "./connect";
import { clamp, type Rect } from "./geometry";
import { roleIcon } from "./icons";
import type { Item, Menu } from "./menu";
import { editInPlace } from "./rename";
import { nameOf, type Scene } from "./scene";

/** terse: the toolbar shows only its icon. */
type Tool = Item & { readonly terse?: boolean };

export class Actions {
  readonly #bar = h("div", { class: "tools", role: "group" });
  #tools: readonly Tool[] = [];

  constructor(private readonly scene: Scene, private readonly menu: Menu, private readonly connector: Connector) {
    const bar = this.#bar, { selection } = scene.workspace;
    bar.addEventListener("click", (e) => this.#tools[Number((e.target as Element).closest<HTMLElement>("[data-tool]")?.dataset["tool"])]?.go());
    effect(() => {
      const owner = scene.places.value.size ? scene.elementOf(selection.value) : undefined;
      this.#tools = owner ? this.#actions().tools : [];
      if (!owner || !this.#tools.length) {
        if (bar.contains(document.activeElement)) scene.focus();
        return bar.remove();
      }
      bar.setAttribute("aria-label", Words.actionsOf(this.#subject()));
      patchOnChange(bar, this.#tools, () => this.#tools.map((t, i) => h("button",
        { type: "button", class: "ql-b quiet", "data-tool": i, "data-gesture": t.gesture, "aria-label": t.terse && t.label, title: t.help ?? t.label },
        t.icon && roleIcon(t.icon), !t.terse && t.label)));
      // Right after its owner, so that Tab leads from one to the other.
      if (owner.nextSibling !== bar) owner.after(bar);
      this.#place();
    });
    for (const moved of [scene.camera.view, scene.camera.size]) moved.subscribe(() => this.#place());
  }

  openMenu(at: Rect): void {
    const { all } = this.#actions();
    if (all.length) this.menu.open(at, this.#subject(), all);
  }

  async remove(): Promise<void> {
    const { scene } = this, { workspace } = scene, selected = workspace.selection.peek(), { boxes, notes, arrows } = scene.shapes.peek();
    const names = scene.group.peek().size ? [...scene.group.peek()] : [nameOf(selected)];
    const arrow = arrows.find((a) => selected?.kind === "arrow" && a.id === selected.id)?.connection;
    const chosen = arrow ? [arrow] : [...boxes.map((b) => b.component), ...notes.map((n) => n.note)].filter((c) => names.includes(c.name));
    const gestures = chosen.map((c) => c.remove).filter(Boolean), subject = this.#subject();
    if (!gestures.length) return chosen.length ? workspace.notify(Words.mustStay) : undefined;
    if ((await workspace.edit(...gestures)) === undefined) return;
    scene.select(undefined);
    const said = arrow ? Words.disconnected(arrow.from, arrow.to, arrow.also) : gestures.length > 1 ? Words.deletedSeveral(gestures.length) : Words.deleted(subject);
    workspace.notify(said, undoAction(workspace.design, Words.undo));
  }

  #subject(): string {
    const selected = this.scene.workspace.selection.peek();
    if (selected?.kind !== "arrow") return selected?.kind === "note" ? Words.theNote : nameOf(selected);
    return this.scene.shapes.peek().arrows.find((a) => a.id === selected.id)?.connection.title ?? "";
  }

  #fault(box: DesignComponent, fault: DesignFault): Item {
    const { workspace } = this.scene, victim = victimOf(workspace, box), selected = workspace.selection.value;
    const leaders = box.machines.filter((m) => workspace.playback.live.value?.machines.get(m)?.leads).length;
    const named = leaders > 1 || (selected?.kind === "box" && selected.machine !== "");
    const who = box.machines.length === 1 ? box.name : !victim ? Words.oneMachine : named ? victim : Words.theLeader;
    const label = fault.whole ? fault.title : Words.incident(fault.kind, fault.title, who);
    return { label, help: fault.help, gesture: fault.gesture, icon: fault.kind === "crash" ? "cross" : "cut", go: () => void addIncident(workspace, box, fault) };
  }

  #actions(): { tools: Tool[]; all: Item[] } {
    const { scene, connector } = this, { workspace } = scene, selected = workspace.selection.value, name = nameOf(selected), narrow = workspace.narrow.value;
    const remove = (gesture: string): Tool[] => (gesture ? [{ label: Words.remove, icon: "remove", terse: true, gesture, go: () => void this.remove() }] : []);
    const rename = (label: string): Tool => ({ label, icon: "rename", terse: true, go: () => editInPlace(scene, name) });
    const submenu = (label: string, icon: string, items: Item[], terse: boolean): Tool[] =>
      items.length ? [{ label, icon, terse, go: () => this.menu.open(this.#onScreen(), label, items) }] : [];
    if (selected?.kind === "arrow") {
      const d = workspace.design.description.peek(), c = d?.connections.find((k) => k.id === selected.id);
      if (!d || !c) return { tools: [], all: [] };
      const offers = offersBetween(d, c.from, c.to).map((o) => connector.item(o));
      return { tools: [...submenu(Words.addToArrow, "connect", offers, false), ...remove(c.remove)], all: [...offers, ...remove(c.remove)] };
    }
    const box = scene.box(name)?.component, note = scene.shapes.peek().notes.find((n) => n.name === name)?.note;
    if (!box) {
      const tools = note ? [rename(Words.editNote), ...remove(note.remove)] : [];
      return { tools, all: tools };
    }
    const faults = box.faults.map((f) => this.#fault(box, f)), main = narrow ? [] : faults.slice(0, scene.camera.size.value.w > 800 ? 2 : 1);
    const rest: Tool[] = [
      { label: Words.connect, icon: "connect", go: () => connector.ask(name) },
      ...(box.engine ? [{ label: Words.lookInside, icon: "look", terse: narrow, go: () => workspace.playback.lookInside(name) }] : []),
      ...(box.rename ? [rename(Words.rename)] : []),
      ...remove(box.remove),
    ];
    const others = narrow ? submenu(Words.breakIt, "cross", faults, false) : submenu(Words.moreIncidents, "more", faults.slice(main.length), true);
    return { tools: [...main, ...others, ...rest], all: [...rest, ...faults.map((f) => ({ ...f, help: "" }))] };
  }

  #onScreen(): Rect {
    const { x, y, width: w, height: h } = this.#bar.getBoundingClientRect();
    return { ...this.scene.camera.fromWindow({ x: x + w / 2, y: y + h / 2 }), w, h };
  }

  /** The bar is in the zoomed layer, for the order of Tab, but keeps its size and stays in view. */
  #place(): void {
    const { camera, workspace } = this.scene, bar = this.#bar, rect = this.scene.rectOf(workspace.selection.peek());
    // A drag hides the bar, and measuring it would force a layout at each step.
    if (!rect || !bar.isConnected || this.scene.surface.classList.contains("dragging")) return;
    const at = camera.toScreen(rect), view = camera.size.peek(), w = bar.offsetWidth, h = bar.offsetHeight, gap = 16, above = at.y - at.h / 2 - gap - h;
    const p = camera.toDiagram({ x: clamp(at.x - w / 2, 4, view.w - w - 4), y: clamp(above >= -gap / 2 ? above : at.y + at.h / 2 + gap, 2, view.h - h - 4) });
    bar.style.transform = `translate(${p.x}px,${p.y}px) scale(${1 / camera.view.peek().k})`;
  }
}
