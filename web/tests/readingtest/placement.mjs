import assert from "node:assert/strict";
import { listedHeight, placeFigure } from "../../src/pages/page/placement";

const place = (width, height, heights) => placeFigure(width, height, (w) => listedHeight(heights, w));

for (const [width, height, heights, want] of [
  [1366, 768, "680:664 840:500", "beside"],
  [1366, 768, "680:665 840:664", "wide"],
  [1280, 768, "680:665 840:500", "inline"],
  [1366, 768, "680:665 840:665", "inline"],
  [1366, 599, "680:200", "inline"],
  [390, 844, "344:500 374:422", "top"],
  [390, 844, "344:500 374:423", "inline"],
  [360, 844, "344:500 374:422", "inline"],
  [844, 390, "344:150", "inline"],
  [768, 1024, "374:900 680:500", "top"],
  [1366, 768, "", "beside"],
]) assert.equal(place(width, height, heights).place, want, `${width}×${height} with ${heights}`);

for (let width = 320; width < 2000; width += 37) {
  for (let height = 300; height < 1400; height += 41) {
    for (let least = 200; least < 1000; least += 53) {
      const got = place(width, height, `344:${least}`), what = JSON.stringify({ width, height, least, got });
      assert.ok(got.height >= least, `it is cut off: ${what}`);
      assert.ok(got.place === "inline" || got.height <= (got.place === "top" ? height / 2 : height - 88), `it is too high: ${what}`);
    }
  }
}
