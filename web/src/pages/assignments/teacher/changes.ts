// The list of the checks whose points differ between two grades.

import { h } from "../../../base/dom/dom";
import { changedParts } from "../../grading/changes";
import type { Grade, Points } from "../../grading/model";

export const changeList = (before: Points, after: Grade): HTMLElement =>
  h("div", { class: "ql-grade-changes" },
    ...changedParts(before, after).map(({ heading, reason }) => h("p", { dir: "auto" }, h("b", {}, heading), " ", reason)),
    after.note && h("p", {}, after.note));
