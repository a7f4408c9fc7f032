// Copies a diagram on the page as plain SVG 1.1, with its computed styles as attributes. It rewrites what slide programs and librsvg
// don't all support: modern color syntax, paint-order, dominant-baseline, pathLength and nested svg elements.

import { element, escaped, type Attributes } from "./picture-xml";

const geometry = ["transform", "d", "points", "x", "y", "dx", "dy", "width", "height", "cx", "cy", "r", "rx", "ry", "x1", "y1", "x2", "y2"];

/** The initial values of SVG's properties, which needn't be written. */
const initial: Attributes = {
  "fill-opacity": "1", "fill-rule": "nonzero", "stroke": "none", "stroke-opacity": "1", "stroke-width": "1", "stroke-linecap": "butt", "stroke-linejoin": "miter",
  "stroke-dasharray": "none", "stroke-dashoffset": "0", "font-weight": "normal", "font-style": "normal", "text-anchor": "start", "text-decoration": "none",
};

/** How far the sans face's central baseline is above its alphabetic one, in em: half of its ascent minus its descent. */
const centralBaseline = 0.334;

const rounded = (x: number): number => Math.round(x * 100) / 100;

/** Converts a computed list of lengths, such as "7px, 4px", to numbers. */
const lengths = (list: string, scale = 1): string => (list === "none" ? list : list.split(",").map((x) => rounded(Number.parseFloat(x) * scale)).join(" "));

/** The properties whose values are not the inherited ones. */
const changed = (own: Attributes, inherited: Attributes): Attributes => Object.fromEntries(Object.entries(own).filter(([name, value]) => value !== inherited[name]));

interface Color {
  readonly hex: string;
  readonly alpha: number;
}

/** Copies the diagrams of one file. */
export class Shapes {
  readonly #pixel = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  readonly #colors = new Map<string, Color>([["none", { hex: "none", alpha: 1 }]]);
  #clips = 0;

  /** The visible content of a diagram, without the outlines of the selection or the card that it opens. */
  copy(parent: Element): string {
    return [...parent.children].map((e) => (e instanceof SVGGraphicsElement && !e.matches(".sel, .pick, .sg-opened") ? this.#element(e) : "")).join("");
  }

  /** A theme color, such as "--ql-paper", as it is in a diagram. */
  themeColor(svg: SVGSVGElement, name: string): string {
    const probe = svg.appendChild(document.createElementNS("http://www.w3.org/2000/svg", "g"));
    probe.style.fill = `var(${name})`;
    const { fill } = getComputedStyle(probe);
    probe.remove();
    return this.#color(fill).hex;
  }

  #element(e: SVGGraphicsElement): string {
    const style = getComputedStyle(e);
    if (style.display === "none") return "";
    const place = placeOf(e), opacity = style.opacity === "1" ? undefined : style.opacity;
    if (e instanceof SVGSVGElement) return this.#viewport(e, place);
    if (e instanceof SVGGElement) {
      const content = this.copy(e);
      return content && (place["transform"] || opacity) ? element("g", { ...place, opacity }, content) : content;
    }
    if (style.visibility !== "visible") return "";
    if (e instanceof SVGTextElement) return this.#text(e, style, place, opacity);
    if (!(e instanceof SVGGeometryElement) || (e instanceof SVGPathElement && !place["d"])) return "";
    return `${element(e.localName, { ...place, ...changed({ ...this.#fill(style), ...this.#stroke(e, style) }, initial), opacity })}\n`;
  }

  /** A nested svg element becomes a clipped group. */
  #viewport(svg: SVGSVGElement, { x, y, width, height }: Attributes): string {
    const id = `clip-${++this.#clips}`;
    return element("defs", {}, element("clipPath", { id }, element("rect", { width, height })))
      + element("g", { transform: `translate(${x ?? 0} ${y ?? 0})` }, element("g", { "clip-path": `url(#${id})` }, this.copy(svg)));
  }

  /** Text with a halo becomes two elements: the halo, and the text over it. */
  #text(e: SVGTextElement, style: CSSStyleDeclaration, place: Attributes, opacity: string | undefined): string {
    if (!e.textContent?.trim()) return "";
    const y = style.dominantBaseline === "central" ? rounded(Number(place["y"] ?? 0) + centralBaseline * Number.parseFloat(style.fontSize)) : place["y"];
    // Without xml:space, librsvg drops a space at the edge of a tspan.
    const at = { ...place, y, "xml:space": e.firstElementChild && "preserve" }, text = this.#span(e, at, initial, true);
    const halo = style.stroke === "none" ? "" : this.#span(e, { ...at, ...changed(this.#stroke(e, style), initial), "aria-hidden": "true" }, initial, false);
    return `${opacity ? element("g", { opacity }, halo + text) : halo + text}\n`;
  }

  /** A text or tspan element, and those within it. */
  #span(e: Element, attributes: Attributes, inherited: Attributes, filled: boolean): string {
    const style = getComputedStyle(e);
    if (style.display === "none" || !e.textContent) return "";
    const own = {
      ...(filled ? this.#fill(style) : { fill: "none" }),
      "font-size": lengths(style.fontSize),
      "font-weight": Number(style.fontWeight) >= 600 ? "bold" : "normal",
      "font-style": style.fontStyle,
      "text-anchor": style.textAnchor,
      "text-decoration": style.textDecorationLine,
    };
    const content = [...e.childNodes].map((n) => (n instanceof Element ? this.#span(n, placeOf(n), own, filled) : escaped(n.textContent ?? "")));
    return element(e.localName, { ...attributes, ...changed(own, inherited) }, content.join(""));
  }

  #fill(style: CSSStyleDeclaration): Attributes {
    const { hex, alpha } = this.#color(style.fill);
    return { "fill": hex, "fill-opacity": String(rounded(alpha * Number(style.fillOpacity))), "fill-rule": style.fillRule };
  }

  #stroke(e: Element, style: CSSStyleDeclaration): Attributes {
    if (style.stroke === "none") return {};
    const { hex, alpha } = this.#color(style.stroke), pathLength = Number(e.getAttribute("pathLength"));
    const scale = pathLength && e instanceof SVGGeometryElement ? e.getTotalLength() / pathLength : 1;
    return {
      "stroke": hex,
      "stroke-opacity": String(rounded(alpha * Number(style.strokeOpacity))),
      "stroke-width": lengths(style.strokeWidth),
      "stroke-linecap": style.strokeLinecap,
      "stroke-linejoin": style.strokeLinejoin,
      "stroke-dasharray": lengths(style.strokeDasharray, scale),
      "stroke-dashoffset": lengths(style.strokeDashoffset, scale),
    };
  }

  /** Converts a computed color, which may be oklch() or oklab(), to sRGB by painting a pixel with it. */
  #color(css: string): Color {
    const known = this.#colors.get(css), pixel = this.#pixel;
    if (known || !pixel) return known ?? { hex: css, alpha: 1 };
    pixel.clearRect(0, 0, 1, 1);
    pixel.fillStyle = css;
    pixel.fillRect(0, 0, 1, 1);
    const [r = 0, g = 0, b = 0, a = 0] = pixel.getImageData(0, 0, 1, 1).data;
    const color = { hex: `#${[r, g, b].map((x) => x.toString(16).padStart(2, "0")).join("")}`, alpha: a / 255 };
    this.#colors.set(css, color);
    return color;
  }
}

const placeOf = (e: Element): Attributes => Object.fromEntries(geometry.map((name) => [name, e.getAttribute(name)]));
