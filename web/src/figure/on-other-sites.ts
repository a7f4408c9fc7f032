// Styles and fonts for figures on other sites. They are delivered in a script, so that the page's Content Security Policy needs no extra
// rule for the styles.

import { site } from "../base/dom/site";

/** The style sheet, with absolute URLs. */
export function stylesText(): string {
  const text = __STYLES_TEXT__.replace(/url\((["']?)\//g, `url($1${site}/`);
  registerFonts(text);
  return text;
}

// Browsers ignore @font-face in a shadow root, so the rules go on the document. If its policy blocks the fonts, fallbacks are used.
function registerFonts(text: string): void {
  const all = new CSSStyleSheet(), faces = new CSSStyleSheet();
  all.replaceSync(text);
  for (const rule of all.cssRules) if (rule instanceof CSSFontFaceRule) faces.insertRule(rule.cssText);
  document.adoptedStyleSheets.push(faces);
}
