// Replaces figure/on-other-sites.ts in the npm package, which bundles the fonts. A font that arrives after the first text is drawn goes
// unused (font-display: optional), so they are loaded first.

import { stylesText as text } from "../../figure/on-other-sites";

export async function stylesText(): Promise<string> {
  const styles = text(), own = Array.from(document.fonts).filter((face) => face.display === "optional" && face.family.includes("QL "));
  // The page's Content Security Policy may block them.
  await Promise.all(own.map((face) => face.load().catch(() => undefined)));
  return styles;
}
