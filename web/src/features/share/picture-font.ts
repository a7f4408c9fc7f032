// The font of a saved picture. Browsers use the embedded copy of the site's sans face. Programs that ignore embedded fonts use Arial,
// which is as wide to within a percent, so labels still fit.

import { Words } from "../../base/words/picture";

/** A style sheet that embeds the font of the figure that holds an element. It is empty if the font can't be fetched. */
export async function fontStyles(within: Element): Promise<string> {
  const url = fontUrl(within), data = url && (await dataUrl(url).catch(() => undefined));
  // The weight range ends at 650 so that "bold" is the page's bold. @supports hides the family from programs that can't load it.
  return data ? `@font-face{font-family:QLSans;font-weight:200 650;src:url(${data})}@supports(font-variant-numeric:tabular-nums){text{font-family:QLSans,${Words.fallbackFonts};font-variant-numeric:tabular-nums}}` : "";
}

function fontUrl(within: Element): string | undefined {
  const rules = (within.getRootNode() as ShadowRoot).adoptedStyleSheets.flatMap((sheet) => [...sheet.cssRules]);
  const face = rules.find((r): r is CSSFontFaceRule => r instanceof CSSFontFaceRule && /^"?QL Sans"?$/.test(r.style.getPropertyValue("font-family")));
  return /url\("?([^")]+)/.exec(face?.style.getPropertyValue("src") ?? "")?.[1];
}

async function dataUrl(url: string): Promise<string | undefined> {
  if (url.startsWith("data:")) return url;
  const response = await fetch(url);
  if (!response.ok) return undefined;
  const bytes = new Uint8Array(await response.arrayBuffer());
  return `data:font/woff2;base64,${btoa(Array.from(bytes, (b) => String.fromCharCode(b)).join(""))}`;
}
