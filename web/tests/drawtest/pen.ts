// A pen that draws over its last drawing.

import { Pen } from "../../src/drawing/stage/pen";

const box = { x: 1, y: 2, w: 30, h: 20 };

/** Drawings whose elements differ in their tags, number, classes, attributes and texts. */
const drawings: readonly ((pen: Pen) => void)[] = [
  () => undefined,
  (pen) => {
    pen.rect("sg-box", box, 3);
    pen.icon("server", 4, 5);
    pen.text("t-s", 6, 16, "n1", Infinity, "middle");
    pen.group("sg-card", 7, 8, { "data-box": "db" }).cell({ text: "x=1" }, box);
  },
  (pen) => {
    pen.rect("", box);
    pen.path("sg-link", "M0 0H9");
    pen.text("t-b", 6, 16, "n2");
    pen.group("");
  },
  (pen) => {
    pen.sign("double", 9, 9);
    pen.text("t-s", 0, 0, "n3");
    pen.sign("octagon", 9, 9);
  },
];

function drawn(pen: Pen, drawing: (pen: Pen) => void): SVGElement {
  drawing(pen);
  pen.sweep();
  return pen.root;
}

export function aPenRedrawsOnlyWhatHasChanged(): string[] {
  const faults: string[] = [];
  for (const before of drawings) {
    for (const after of drawings) {
      const pen = new Pen(), observer = new MutationObserver(() => undefined);
      observer.observe(drawn(pen, before), { subtree: true, childList: true, attributes: true, characterData: true });
      const got = drawn(pen, after), want = drawn(new Pen(), after), changes = observer.takeRecords().length;
      if (!got.isEqualNode(want)) faults.push(`redrawn: ${got.innerHTML}, drawn anew: ${want.innerHTML}`);
      if (before === after && changes) faults.push(`drawing ${want.innerHTML} again makes ${changes} changes`);
    }
  }
  return faults;
}
