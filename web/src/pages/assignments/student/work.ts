// Connects a page's work to the Hand in bar. Pages import only this file, and the bar loads only if the page has an assignment.

import { h } from "../../../base/dom/dom";
import { Words } from "../../../base/words/hand-in";
import type { Work } from "./model";

export type { Work };

/** The ID of this page's assignment, if it has one. arrival.ts finds it before the first paint. */
export const assignmentId = (): string | undefined => document.documentElement.dataset["assignment"];

/** Shows the bar if the page has an assignment. Call it once, when the work has been restored from storage. */
export function offerHandIn(work: Work): void {
  const id = assignmentId();
  const missing = (): void => document.querySelector("main")?.before(h("p", { class: "ql-hand-in fault", role: "alert" }, Words.barMissing));
  if (id) void import("./mount").then((m) => m.mount(id, work), missing);
}
