// A design exercise as work to hand in. The submission is the open design, except that the reference never stands in for the student's.

import { h } from "../../base/dom/dom";
import { handsIn } from "../../base/words/exercise";
import type { Work } from "../assignments/student/work";
import type { OpenDesign } from "../design/open-design";

export function designWork(name: string, start: string, open: OpenDesign): Work {
  const text = (): string => (open.source === "reference" ? open.ownText : open.text);
  return {
    name: `design/${name}`,
    text,
    untouched: () => text() === start,
    borrowed: () => open.source === "room" || text() !== open.ownText,
    review: () => h("p", {}, handsIn[open.source ?? "own"]),
    load: (next) => open.openOwn(next),
    onChange: (listener) => void open.listeners.add(listener),
  };
}
