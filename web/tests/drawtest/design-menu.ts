// Opens menus of several heights between two boxes all over a laptop's and a phone's canvas, and prints those that hide either box.

import { encloses, overlap, type Rect } from "../../src/pages/design/diagram/geometry";
import { menuPlace } from "../../src/pages/design/diagram/menu-place";

for (const view of [{ w: 800, h: 520 }, { w: 390, h: 600 }]) {
  const places = [0.2, 0.5, 0.8].flatMap((x) => [0.1, 0.5, 0.9].map((y): Rect => ({ x: x * view.w, y: y * view.h, w: 110, h: 60 })));
  for (const to of places) {
    for (const from of places.filter((p) => p !== to)) {
      for (const h of [140, 330, 500]) {
        const menu = menuPlace({ w: 340, h }, view, [to, from], places);
        const fits = encloses({ x: view.w / 2, y: view.h / 2, ...view }, menu);
        if (!fits || overlap(menu, to) + overlap(menu, from) > 0) console.log(JSON.stringify({ view, to, from, menu }));
      }
    }
  }
}
console.log("checked");
