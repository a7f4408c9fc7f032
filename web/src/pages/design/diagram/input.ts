// Clicks, long presses and keys on the diagram.

import type { Point } from "../description";
import type { Selection } from "../workspace";
import type { Actions } from "./actions";
import type { Connector } from "./connect";
import { listenToDrags, movingWith, shapeAt } from "./dragging";
import { step } from "./geometry";
import { editInPlace } from "./rename";
import { nameOf, type Scene } from "./scene";

const longPressMs = 550, nudgesEndMs = 400;
const directions: Readonly<Record<string, Point>> = { ArrowLeft: { x: -1, y: 0 }, ArrowRight: { x: 1, y: 0 }, ArrowUp: { x: 0, y: -1 }, ArrowDown: { x: 0, y: 1 } };

const data = (target: EventTarget | null, name: string): string | undefined => (target as Element).closest<HTMLElement>(`[data-${name}]`)?.dataset[name];
const floats = (target: EventTarget | null): boolean => (target as Element).closest(".tools, .editor") !== null;

function selectionAt(scene: Scene, target: EventTarget | null): Selection | undefined {
  const name = shapeAt(target), id = data(target, "arrow") ?? data(target, "wire");
  if (id !== undefined) return { kind: "arrow", id };
  return scene.box(name) ? { kind: "box", name, machine: data(target, "machine") ?? "" } : name ? { kind: "note", name } : undefined;
}

function listenToPresses(scene: Scene, connector: Connector, actions: Actions, abandonDrag: () => boolean): void {
  const { surface, workspace, camera } = scene;
  let timer: ReturnType<typeof setTimeout> | undefined, pressedAt: Point = { x: 0, y: 0 }, held = false;
  const openMenu = (e: MouseEvent): void => {
    const found = selectionAt(scene, e.target);
    if (!found) return;
    abandonDrag();
    scene.select(found);
    actions.openMenu({ ...camera.fromWindow({ x: e.clientX, y: e.clientY }), w: 0, h: 0 });
  };
  surface.addEventListener("click", (e) => {
    if (floats(e.target)) return;
    const name = shapeAt(e.target), pin = workspace.analysis.pins.peek().find((p) => String(p.number) === data(e.target, "pin"));
    if (pin) return workspace.playback.show(pin.event, pin.t);
    if (connector.from.peek()) return connector.finish(name);
    if (e.shiftKey && name) {
      const group = new Set([...scene.group.peek(), nameOf(workspace.selection.peek())].filter(Boolean));
      if (!group.delete(name)) group.add(name);
      workspace.selection.value = undefined;
      scene.group.value = group;
    } else if (!e.detail && data(e.target, "machine")) workspace.selection.value = selectionAt(scene, e.target);
    else scene.select(selectionAt(scene, e.target));
    if (data(e.target, "port")) connector.ask(name);
  });
  surface.addEventListener("dblclick", (e) => floats(e.target) || data(e.target, "pin") || editInPlace(scene, shapeAt(e.target)));
  surface.addEventListener("contextmenu", (e) => {
    if (floats(e.target) || !selectionAt(scene, e.target)) return;
    e.preventDefault();
    openMenu(e);
  });
  // Safari on a phone sends no contextmenu event.
  surface.addEventListener("pointerdown", (e) => {
    clearTimeout(timer);
    [pressedAt, held] = [{ x: e.clientX, y: e.clientY }, false];
    if (e.pointerType !== "touch" || !e.isPrimary || floats(e.target)) return;
    timer = setTimeout(() => {
      held = true;
      openMenu(e);
    }, longPressMs);
  });
  surface.addEventListener("pointermove", (e) => Math.hypot(e.clientX - pressedAt.x, e.clientY - pressedAt.y) > 8 && clearTimeout(timer));
  for (const type of ["pointerup", "pointercancel"]) surface.addEventListener(type, () => clearTimeout(timer));
  // Lifting the finger must not click on the menu that has just opened under it.
  surface.addEventListener("touchend", (e) => held && e.cancelable && e.preventDefault(), true);
}

function listenToKeys(root: HTMLElement, scene: Scene, connector: Connector, actions: Actions, abandonDrag: () => boolean): void {
  const { workspace, camera } = scene;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const nudge = (name: string, by: Point, size: number): void => {
    if (!name) return camera.panBy(-4 * by.x * size, -4 * by.y * size);
    scene.hold(new Map(movingWith(scene, name).map(([n, p]) => [n, { x: p.x + by.x * size, y: p.y + by.y * size }])));
    const rect = scene.places.peek().get(name);
    if (rect) camera.reveal(rect);
    clearTimeout(timer);
    timer = setTimeout(() => void scene.commit(), nudgesEndMs);
  };
  const handle = (e: KeyboardEvent): boolean => {
    const focused = selectionAt(scene, e.target), group = scene.group.peek(), direction = directions[e.key], key = e.key.toLowerCase();
    const subject = focused ?? workspace.selection.peek(), name = nameOf(subject), onShape = (e.target as Element).matches(".shape");
    const adopt = (): void => {
      if (!group.has(name) && scene.elementOf(subject) !== scene.elementOf(workspace.selection.peek())) scene.select(subject);
    };
    if (e.ctrlKey || e.metaKey || e.altKey) {
      if (key !== "a" || e.altKey) return false;
      scene.select(undefined);
      scene.group.value = new Set(scene.cards.keys());
    } else if (key === "escape") {
      if (abandonDrag()) return true;
      if (connector.from.peek()) connector.cancel();
      else if (!workspace.selection.peek() && !group.size) return false;
      else [workspace.selection.value, scene.group.value] = [undefined, new Set()];
    } else if (onShape && (key === "enter" || key === " ")) {
      if (connector.from.peek()) connector.finish(name);
      else scene.select(focused);
    } else if (direction && !floats(e.target)) {
      adopt();
      nudge(name || ([...group][0] ?? ""), direction, e.shiftKey ? 4 * step : step);
    } else if (key === "delete" || key === "backspace") {
      adopt();
      void actions.remove();
    } else if (key === "f2" && name) {
      adopt();
      editInPlace(scene, name);
    } else if (key === "c" && scene.box(name)) {
      adopt();
      connector.ask(name);
    } else return false;
    return true;
  };
  root.addEventListener("keydown", (e) => {
    if ((e.target as Element).closest(".zoom") || !handle(e)) return;
    e.preventDefault();
    e.stopPropagation();
  });
  scene.surface.addEventListener("focusin", (e) => {
    const rect = scene.rectOf(selectionAt(scene, e.target));
    if (rect && (e.target as Element).matches(":focus-visible")) camera.reveal(rect);
  });
}

export function listen(root: HTMLElement, scene: Scene, connector: Connector, actions: Actions): void {
  const abandonDrag = listenToDrags(scene, connector);
  listenToPresses(scene, connector, actions, abandonDrag);
  listenToKeys(root, scene, connector, actions, abandonDrag);
}
