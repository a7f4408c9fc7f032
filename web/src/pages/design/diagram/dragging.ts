// What a drag does: from a port it connects, from a box it moves, and with Shift from the background it selects several boxes.

import { drag, type D3DragEvent } from "d3-drag";
import { select } from "d3-selection";
import { h } from "../../../base/dom/dom";
import type { Point } from "../description";
import type { Connector } from "./connect";
import { overlap, position, snap, spanning } from "./geometry";
import type { Scene } from "./scene";

/** Its points are in the diagram's pixels. */
interface Drag {
  move(to: Point): void;
  end(at: Point): void;
  cancel(): void;
}

type Dragged = D3DragEvent<HTMLElement, unknown, unknown>;

export function shapeAt(target: EventTarget | null): string {
  const data = (target as Element).closest<HTMLElement>(".shape")?.dataset;
  return data?.["box"] ?? data?.["note"] ?? "";
}

/** Where a shape is, with the others of its group. */
export function movingWith(scene: Scene, name: string): [string, Point][] {
  const group = scene.group.peek();
  return [...scene.places.peek()].filter(([other]) => other === name || (group.has(name) && group.has(other)));
}

function moving(scene: Scene, name: string, start: Point): Drag {
  const origins = movingWith(scene, name), origin = scene.places.peek().get(name) ?? start;
  let last = { x: 0, y: 0 };
  return {
    move(to) {
      const by = { x: snap(origin.x + to.x - start.x) - origin.x, y: snap(origin.y + to.y - start.y) - origin.y };
      if (by.x === last.x && by.y === last.y) return;
      last = by;
      scene.hold(new Map(origins.map(([n, p]) => [n, { x: p.x + by.x, y: p.y + by.y }])));
    },
    end: () => (last.x || last.y ? void scene.commit() : scene.release()),
    cancel: () => scene.release(),
  };
}

function connecting(connector: Connector, from: string): Drag {
  connector.from.value = from;
  return { move: (to) => void connector.stretch(to), end: (at) => connector.finish(connector.stretch(at), true), cancel: () => connector.cancel() };
}

function marquee(scene: Scene, start: Point): Drag {
  const band = scene.layer.appendChild(h("div", { class: "marquee" }));
  scene.select(undefined);
  return {
    move: (to) => position(band, spanning(start, to)),
    end(at) {
      band.remove();
      scene.group.value = new Set([...scene.places.peek()].filter(([, r]) => overlap(r, spanning(start, at))).map(([name]) => name));
    },
    cancel: () => band.remove(),
  };
}

/** Returns a function that abandons the current drag, and says whether there was one. */
export function listenToDrags(scene: Scene, connector: Connector): () => boolean {
  const { surface, camera } = scene, slack = 4;
  let pressed: { at: Point; target: Element; slack: number } | undefined, current: Drag | undefined;
  const stop = (): Drag | undefined => {
    const was = current;
    pressed = current = undefined;
    surface.classList.remove("dragging");
    return was;
  };
  const begin = (target: Element, start: Point): Drag => {
    const name = shapeAt(target);
    surface.classList.add("dragging");
    return !name ? marquee(scene, start) : target.closest(".port") ? connecting(connector, name) : moving(scene, name, start);
  };
  // The camera listens first, and keeps the events of a pan or a pinch to itself.
  select(surface).call(drag<HTMLElement, unknown>().container(surface).clickDistance(slack).touchable(true)
    .filter((e: MouseEvent) => !e.button && !e.ctrlKey && !(e.target as Element).closest(".tools, .editor"))
    .on("start", (e: Dragged) => (pressed = { at: { x: e.x, y: e.y }, target: (e.sourceEvent as Event).target as Element, slack: e.identifier === "mouse" ? slack : 2 * slack }))
    .on("drag", (e: Dragged) => {
      if (pressed && Math.hypot(e.x - pressed.at.x, e.y - pressed.at.y) > pressed.slack) current ??= begin(pressed.target, camera.toDiagram(pressed.at));
      current?.move(camera.toDiagram(e));
    })
    .on("end", (e: Dragged) => stop()?.end(camera.toDiagram(e))));
  const abandon = (): boolean => {
    const was = stop();
    was?.cancel();
    return was !== undefined;
  };
  camera.interrupted.add(abandon);
  return abandon;
}
