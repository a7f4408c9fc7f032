// Replaces figure/on-other-sites.ts in a saved file, whose page has the style sheet and the fonts.

import { textOf } from "./saved";

export async function stylesText(): Promise<string> {
  // Figures measure their text, so the fonts must be decoded first.
  await Promise.allSettled(Array.from(document.fonts).filter((face) => face.display === "block").map((face) => face.load()));
  return textOf("styles");
}
