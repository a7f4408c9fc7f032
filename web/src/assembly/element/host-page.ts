// Keeps a figure in sync with the third-party page that embeds it: its theme, and whether any figures remain.

import type { Engine } from "../../model/engine/engine";
import { figures } from "../../figure/figure";

/** How long an engine without figures is kept, in ms. A page that re-renders may remove one figure and then add another. */
const engineGraceMs = 3000;

/** The style sheet that sets each element's color scheme. */
const schemes = new WeakMap<Element, CSSStyleSheet>();

/** Returns a style sheet that keeps the figure's theme in sync with the page's. The element's theme attribute overrides it. */
export function follow(lab: Element): CSSStyleSheet {
  const scheme = schemes.get(lab) ?? new CSSStyleSheet();
  schemes.set(lab, scheme);
  updateScheme(lab, scheme);
  return scheme;
}

/** Few dark pages declare color-scheme, but they all have light text. */
function updateScheme(lab: Element, scheme: CSSStyleSheet): void {
  const parent = lab.parentElement ?? (lab.getRootNode() as ShadowRoot).host;
  if (parent) scheme.replaceSync(`:host { color-scheme: ${lightness(getComputedStyle(parent).color) > 0.5 ? "dark" : "light"}; }`);
}

/**
 * The lightness of a computed color, from 0 to 1. rgb() components go up to 255, lab() and lch() lightness up to 100, and the others up to
 * 1.
 */
function lightness(colour: string): number {
  const [a = 0, b = 0, c = 0] = (colour.match(/\b\d[\d.]*(e-?\d+)?/g) ?? []).map(Number);
  if (colour.startsWith("rgb")) return (0.3 * a + 0.59 * b + 0.11 * c) / 255;
  if (/^l(ab|ch)/.test(colour)) return a / 100;
  return colour.startsWith("ok") ? a : 0.3 * a + 0.59 * b + 0.11 * c;
}

function updateAllSchemes(): void {
  for (const { element } of figures) {
    const { host } = element.getRootNode() as ShadowRoot, scheme = schemes.get(host);
    if (scheme) updateScheme(host, scheme);
  }
}

// A theme switch may be animated, so check again when it ends.
document.addEventListener("transitionend", updateAllSchemes);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", updateAllSchemes);
const page = new MutationObserver(updateAllSchemes);
for (const e of [document.documentElement, document.body]) page.observe(e, { attributes: true });

/** Terminates the engine to free its memory, unless the page still has a figure after a short delay. */
export function leave(engine: Engine): void {
  setTimeout(() => figures.size || engine.restart(), engineGraceMs);
}
