// Loads the renderer that a frame needs: the stage or the circles. Most pages need only one of them.

import type { Frame } from "../../base/bridge/schema";
import { bringMap } from "../draw/map-loader";

type Staging = typeof import("../stage/stage-view");
type Circles = typeof import("../draw/cluster");

let staging: Staging | undefined, circles: Circles | undefined;

export async function bringRenderer(stage: boolean): Promise<void> {
  if (stage) staging ??= await import("../stage/stage-view");
  else circles ??= await import("../draw/cluster");
}

/** Loads the code that drew a prerendered figure, so that it downloads alongside the engine instead of after it. */
export async function preloadPicture(prerendered: Element): Promise<void> {
  const stage = prerendered.querySelector(".sg");
  await bringRenderer(stage !== null);
  await staging?.loadModules(stage?.getAttribute("data-modules") ?? "");
}

/** Loads all that it takes to draw a frame. */
export async function bringPicture(frame: Frame): Promise<void> {
  await Promise.all([bringRenderer(frame.stage !== undefined), frame.stage ? Promise.resolve() : bringMap(frame)]);
  if (frame.stage) await staging?.bringWidgets(frame.stage);
}

/** The stage's module, once it has loaded. */
export const staged = (): Staging | undefined => staging;

/** The circles' module, once it has loaded. */
export const circled = (): Circles | undefined => circles;

let callouts: typeof import("./callouts") | undefined;

export async function bringCallouts(): Promise<void> {
  callouts ??= await import("./callouts");
}

/** The callouts' module, once it has loaded. */
export const calledOut = (): typeof callouts => callouts;
