// The link to a room's results. It opens a new tab, so that the teacher stays in the room.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/faces";

export const resultsPath = (code: string): string => `/room/${code}/results`;

export const resultsLink = (code: string, label: string = Words.results): HTMLAnchorElement =>
  h("a", { class: "ql-b", href: resultsPath(code), target: "_blank", "data-do": "results" }, label);
