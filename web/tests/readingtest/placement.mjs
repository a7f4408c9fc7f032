import assert from "node:assert/strict";
import { listedHeight, placeFigure } from "../../src/pages/page/placement";

const place = (width, height, heights, view = "cluster narration") => placeFigure(width, height, { leastHeight: (w) => listedHeight(heights, w), view });

for (const [width, height, heights, want] of [
  [1366, 768, "680:664 840:500", "beside"],
  [1366, 768, "680:665 840:664", "wide"],
  [1280, 768, "680:665 840:500", "inline"],
  [1366, 768, "680:665 840:665", "inline"],
  [1366, 599, "680:200", "inline"],
  [844, 390, "344:150", "inline"],
  [768, 1024, "374:900 680:500", "top"],
  [1366, 768, "", "beside"],
  [375, 553, "", "top"],
]) assert.equal(place(width, height, heights).place, want, `${width}×${height} with ${heights}`);

// A small figure has a small frame, unless it has views to stack.
assert.equal(place(1366, 768, "680:200").height, 300);
assert.equal(place(1366, 768, "680:400").height, 445);
assert.equal(place(1366, 768, "680:400", "consoles cluster narration").height, 445);
assert.equal(place(1366, 768, "680:400", "cluster spacetime").height, 664);
assert.equal(place(1366, 768, "680:400", "").height, 664);

const lineHeight = 17 * 1.6;
for (const [width, height] of [[390, 720], [390, 664], [360, 640], [375, 553], [320, 480]]) {
  for (let least = 100; least < 2000; least += 10) {
    const got = place(width, height, `344:${least}`), what = JSON.stringify({ width, height, least, got });
    assert.equal(got.place, "top", what);
    assert.ok(height - got.height >= 5 * lineHeight, `it leaves too little for the text: ${what}`);
    assert.ok(height < 553 || least > 330 || !got.cramped, `a small figure is cramped: ${what}`);
  }
}

for (let width = 320; width < 2000; width += 37) {
  for (let height = 300; height < 1400; height += 41) {
    for (let least = 200; least < 1000; least += 53) {
      const got = place(width, height, `344:${least}`), what = JSON.stringify({ width, height, least, got });
      assert.equal(got.height < least, got.cramped === true, `it is cut off without being cramped, or the reverse: ${what}`);
      assert.ok(got.place === "inline" || got.height <= (got.place === "top" ? (2 * height) / 3 : height - 88), `it is too high: ${what}`);
    }
  }
}
