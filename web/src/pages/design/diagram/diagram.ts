// The diagram: boxes and arrows that can be moved, connected and selected.

import { effect } from "@preact/signals-core";
import { h, setText } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-diagram";
import type { Point } from "../description";
import type { Workspace } from "../workspace";
import { Actions } from "./actions";
import { Connector } from "./connect";
import { holds, snap } from "./geometry";
import { listen } from "./input";
import { freeSpot } from "./layout";
import { Menu } from "./menu";
import { placements } from "./regions";
import { editInPlace } from "./rename";
import { nameOf, Scene } from "./scene";

export interface Diagram {
  /** Applies an add gesture, places the new box at a point of the window or else in a free spot, selects it and offers its connections.
   * For the gesture "region", it asks where to put the box at that point, or else the selected one. */
  add(gesture: string, at?: Point): Promise<void>;
  /** Opens the ways to connect a box, next to it. */
  offerConnections(box: string): void;
  /** Shows the whole design. */
  fit(): void;
}

/** Room for a box whose size is not known yet. */
const newBox = { w: 216, h: 132 }, zoomStep = 1.25;
/** A design with more arrows than this has a shape that its author knows, so a new box doesn't rearrange it. */
const fewArrows = 3;

function zoomButtons(scene: Scene): HTMLElement {
  const { camera, workspace } = scene, zoomBy = (factor: number) => (): void => camera.zoomTo(camera.view.peek().k * factor);
  const button = (text: string, title: string, click: () => void, props = {}): HTMLElement => h("button", { type: "button", class: "ql-b", title, click, ...props }, text);
  const percent = button("", Words.actualSize, () => camera.zoomTo(1), { "data-zoom": "actual" });
  effect(() => setText(percent, `${Math.round(100 * camera.view.value.k)}%`));
  const tidy = async (): Promise<void> => {
    await workspace.edit("tidy");
    scene.fit();
  };
  return h("div", { class: "ql-seg zoom", role: "group", "aria-label": Words.view },
    button("−", Words.zoomOut, zoomBy(1 / zoomStep), { "aria-label": Words.zoomOut, "data-zoom": "out" }),
    percent,
    button("+", Words.zoomIn, zoomBy(zoomStep), { "aria-label": Words.zoomIn, "data-zoom": "in" }),
    button(Words.fit, Words.fitHelp, () => scene.fit()),
    button(Words.tidy, Words.tidyHelp, () => void tidy(), { "data-gesture": "tidy" }));
}

/** Asks which region a box goes to, and first which box, unless name is one with machines. */
function offerRegions(scene: Scene, menu: Menu, name: string): void {
  const { camera, workspace } = scene, { components = [], regions = [] } = workspace.design.description.peek() ?? {};
  const boxes = components.filter((c) => c.placement.length), box = boxes.find((c) => c.name === name), rect = scene.places.peek().get(name);
  if (!box || !rect) return menu.open({ x: 0, y: camera.size.peek().h, w: 0, h: 0 }, Words.whichBox, boxes.map((c) => ({ label: c.name, aside: c.title, go: () => offerRegions(scene, menu, c.name) })));
  camera.reveal(rect);
  scene.select(scene.selectionOf(name));
  const items = placements(box, regions.map((r) => r.name)).map(({ label, gestures }) => ({ label, go: () => void workspace.edit(...gestures) }));
  menu.open(camera.toScreen(rect), Words.whereRuns(name), items, Words.aboutRegions(box.placement[0]?.help ?? ""));
}

export function mountDiagram(root: HTMLElement, workspace: Workspace): Diagram {
  const scene = new Scene(workspace), { camera } = scene, hint = h("p", { class: "hint" }, Words.empty);
  root.append(scene.surface, hint, zoomButtons(scene));
  const menu = new Menu(root, scene), connector = new Connector(root, scene, menu);
  listen(root, scene, connector, new Actions(scene, menu, connector));
  effect(() => {
    hint.hidden = workspace.design.description.value?.components.every((c) => c.role === "visitors") !== true;
  });

  /** Where a new box goes, or undefined to leave that to the automatic layout. */
  const spotFor = (at: Point | undefined): Point | undefined => {
    if (at) return camera.toDiagram(camera.fromWindow(at));
    return scene.automatic && scene.shapes.peek().arrows.length <= fewArrows ? undefined : freeSpot(newBox, camera.toDiagram(camera.room), [...scene.places.peek().values()]);
  };
  return {
    async add(gesture, at) {
      await workspace.design.settled();
      if (gesture === "region") {
        const point = at && spotFor(at), under = point && [...scene.places.peek()].find(([, r]) => holds(r, point))?.[0];
        return offerRegions(scene, menu, at ? (under ?? "") : nameOf(workspace.selection.peek()));
      }
      const spot = spotFor(at), name = await workspace.edit(...(spot ? [...scene.pinning(), `${gesture} at=${snap(spot.x)},${snap(spot.y)}`] : [gesture]));
      const rect = scene.places.peek().get(name ?? "");
      if (!name || !rect) return;
      camera.reveal(rect);
      scene.select(scene.selectionOf(name));
      if (scene.box(name)) connector.suggest(name, true);
      else editInPlace(scene, name);
    },
    offerConnections: (box) => connector.suggest(box),
    fit: () => scene.fit(),
  };
}
