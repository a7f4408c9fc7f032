// Run by Node while the site is built: draws what stands in a page before a figure is alive there, by the name that the page
// has for it. It is the figure itself, brought to its first picture on the engines that the page loads, so that nothing moves
// when the living one takes its place; what it can't do until then is taken out.

import type { Frame } from "../../base/bridge/schema";
import type { Asks, ModuleName } from "../../base/bridge/ask";
import { readFileSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { Conductor } from "../../assembly/element/conductor";
import { features } from "../../assembly/element/features";
import { Figure } from "../../figure/figure";
import { Legend } from "../../figure/legend";
import { readingOptions } from "../../figure/options";
import { listedHeight, placeFigure } from "../../pages/page/placement";
import { Refused } from "../../model/engine/failures";
import { Session } from "../../model/engine/session";
import { eventAt, parseMoment } from "../../model/engine/time";
import { Told } from "./engines";
import { frameHeights, heightAroundViews, uncrampedHeight } from "./frame-heights";

interface Wanted {
  readonly key: string;
  readonly module: ModuleName;
  readonly text: string;
  /** As the element has them. */
  readonly attributes: Readonly<Record<string, string>>;
  /** Of a lesson's figure: what its legend is made of. */
  readonly legend?: Shown;
}

interface Shown {
  /** What can be done with one press: action lines, by newlines. */
  readonly acts?: readonly string[];
  /** The moment after which a reader is asked what comes. */
  readonly until?: string;
}

interface First {
  /** The classes of the figure, and its name. */
  class: string;
  label: string;
  /** The figure, cut where the page has its own things: its note, and what can be done. */
  parts: string[];
  /** What the picture has, in words, a line each. */
  list: string[];
  /** Of a lesson's figure: its marks, and what they mean. */
  signs?: { key: string; drawn: string; name: string; says: string }[];
  /** Of a framed figure: its least heights. */
  heights?: string;
}

/** How wide things are, in CSS pixels. */
interface Sizes {
  figure: number;
  cluster: number;
  spacetime: number;
  /** The height of a framed figure. */
  frame?: number;
}

/** On a desk of 1440 pixels, in each place where figures stand; and on a phone. */
const lesson: Sizes = { figure: 1120, cluster: 736, spacetime: 1120 };
const broad: Readonly<Record<string, Sizes>> = {
  home: { figure: 1160, cluster: 776, spacetime: 1160 },
  lesson,
  player: { figure: 1440, cluster: 1056, spacetime: 1056 },
};
const slim: Sizes = { figure: 328, cluster: 328, spacetime: 328 };
/** Of the window, where a player fills it. */
const windowHeight = 900;

const { document, Element, HTMLElement, HTMLButtonElement, HTMLDivElement, Node } = parseHTML("<html></html>");
/** What a figure would have drawn by now in a browser. */
let painting: (() => void)[] = [];
let size = slim;

class Idle {
  observe(): void {}
  disconnect(): void {}
}

Object.assign(globalThis, {
  document, Element, HTMLElement, HTMLButtonElement, HTMLDivElement, Node,
  innerHeight: windowHeight,
  ResizeObserver: Idle,
  IntersectionObserver: Idle,
  Worker: Idle,
  self: globalThis,
  top: globalThis,
  location: { search: "" },
  ShadowRoot: Idle,
  Document: Idle,
  matchMedia: () => ({ matches: false, addEventListener: () => undefined }),
  requestAnimationFrame: (paint: () => void) => painting.push(paint),
  cancelAnimationFrame: () => undefined,
});
Object.defineProperty(Element.prototype, "clientWidth", {
  get(this: Element) {
    // In the full player, charts take a share of the stage's width, or the side column's.
    if (this.matches(".scene > *") && this.parentElement?.querySelector(".open-part")) return size.cluster;
    if (size !== slim && this.matches(".charts, .cluster:has(+ .charts)")) return this.closest(".side") ? 295 : this.matches(".charts") ? 401 : 631;
    return this.classList.contains("cluster") && !this.closest(".upper.staged") ? size.cluster : this.closest(".st") ? size.spacetime : size.figure;
  },
});
// Only the full player's footer is measured.
Object.defineProperty(Element.prototype, "offsetHeight", {
  get(this: Element) {
    return this.closest(".plain") ? 73 : 157;
  },
});

// Only the views of a framed figure are measured.
Object.defineProperty(Element.prototype, "clientHeight", {
  get(this: Element) {
    const figure = this.matches(".panes") ? this.parentElement : null;
    return figure ? (size.frame ?? 0) - heightAroundViews(figure, size.figure) : undefined;
  },
});

Object.assign(Element.prototype, { scrollIntoView: () => undefined });

// How much is asked for at a time follows the clock: with one that stands it is always the same, so a run that is drawn several times is
// computed once.
Object.defineProperty(performance, "now", { value: () => 0 });

/** Lets everything come that is on its way, and draws. */
async function settle(): Promise<void> {
  for (let calm = 0; calm < 3; calm++) {
    await new Promise((resolve) => setTimeout(resolve));
    const now = painting;
    painting = [];
    if (now.length) calm = 0;
    for (const paint of now) paint();
  }
}

/** A figure at its first picture, as the element would make it. */
async function figureOf(asks: Asks, { module, text, attributes }: Wanted): Promise<Figure> {
  const words = (name: string): string[] => (attributes[name] ?? "").split(" ").filter(Boolean);
  const at = attributes["at"] ?? "", ofLesson = attributes["controls"] === "lesson", name = attributes["scenario"] ?? "";
  const figure: Figure = new Figure({ ...asks, restart: () => undefined }, {
    whole: attributes["controls"] === "full",
    picture: attributes["controls"] === "picture",
    sandbox: "sandbox" in attributes,
    checked: "data-checked" in attributes,
    name: name.replace("/", ": ").replaceAll("-", " "),
    text, at, module,
    more: attributes["more"],
    spans: "spans" in attributes ? words("spans") : undefined,
    clocks: attributes["clocks"],
    compare: words("compare"),
    against: attributes["against"],
    scenario: name,
    fragment: "",
    view: ofLesson ? words("view") : undefined,
    window: parseMoment(attributes["window"] ?? "")?.t,
    tools: ofLesson ? new Set(words("tools")) : undefined,
    ...readingOptions((attribute) => attributes[attribute]),
    first: () => true,
    alive: () => undefined,
    moved: () => undefined,
  }, features);
  if (ofLesson) figure.gate = parseMoment(at);
  figure.veil.client = attributes["curtain"];
  await figure.start();
  await settle();
  if (ofLesson) {
    const branch = attributes["branch"];
    if (branch) await new Conductor(figure, undefined, undefined).show(at || "0ms", { branch });
    await settle();
  }
  figure.close();
  if (!figure.element.classList.contains("alive")) throw new Error(figure.element.querySelector(".notice")?.textContent ?? "it did not come alive");
  return figure;
}

/** What is drawn for a phone stands beside what is drawn for a desk; the page's styles show the one that fits. */
function both(desk: Element, phone: Element): void {
  const drawn = ".field > svg, .curves svg", slims = [...phone.querySelectorAll(drawn)];
  [...desk.querySelectorAll(drawn)].forEach((svg, i) => {
    const other = slims[i];
    if (!other) return;
    svg.classList.add("broad");
    other.classList.add("slim");
    svg.after(other);
    // The styles that cut curves off where they have no room come with the figure.
    if (svg.closest(".curves")) for (const curves of [svg, other]) curves.setAttribute("width", "100%");
  });
}

/** Takes out what a hand or a screen reader would have of a living figure; buttons stay, and wake it. */
function still(figure: Element): void {
  for (const gone of figure.querySelectorAll('.ql-vh, [role="dialog"], .notice, .ql-fig [display="none"]')) gone.remove();
  for (const field of figure.querySelectorAll(".field")) {
    for (const name of [...field.getAttributeNames()]) if (name !== "class") field.removeAttribute(name);
  }
  for (const e of figure.querySelectorAll("[id], [aria-controls], [aria-labelledby]")) for (const name of ["id", "aria-controls", "aria-labelledby"]) e.removeAttribute(name);
  for (const e of figure.querySelectorAll("input, select, textarea")) e.setAttribute("inert", "");
  // The policy of pages forbids styles in them: their script gives these to their elements (fold.ts).
  for (const e of figure.querySelectorAll("[style]")) {
    const [, grow] = /flex-grow: ?([\d.]+)/.exec(e.getAttribute("style") ?? "") ?? [];
    e.removeAttribute("style");
    if (grow) e.setAttribute("data-grow", grow);
  }
  // The way back is offered to whoever has changed the run.
  figure.querySelector('slot[name="again"], slot[name="steps"]')?.remove();
  for (const slot of figure.querySelectorAll("slot")) slot.replaceWith(document.createComment("cut"));
}

/** How long a legend looks at what comes of an act, in µs. */
const ahead = 1_000_000;

/** The marks of all that a lesson's figure shows: of its run, up to a question about it, and of what comes of its acts. */
async function signs(asks: Asks, { module, text, attributes }: Wanted, { acts = [], until }: Shown): Promise<NonNullable<First["signs"]>> {
  const session = new Session(asks, module, () => undefined, () => undefined), { branch, view = "" } = attributes;
  await session.open(text);
  await session.reachScriptEnd(); // only then are all branches there
  if (branch) {
    await session.switchTo(branch);
    await session.reachScriptEnd();
  }
  const legend = new Legend(session.decl), at = parseMoment(attributes["at"] ?? ""), end = parseMoment(until ?? "");
  const tell = async (from: number, to: number): Promise<void> => {
    const { run } = session, frames = [await session.frame(from), await session.frame(to)];
    const roles = new Map(frames.flatMap((f) => f.nodes.map((n) => [n.id, n.role])));
    legend.frame(frames[0] as Frame);
    for (let k = from; k <= to; k++) {
      const e = run.event(k), now = e && run.nodeAt(e.n, k);
      if (now) legend.node({ role: roles.get(e.n) ?? "", status: now.state.status, epoch: now.state.epoch ?? 0, flags: [...now.flags] });
      for (const { kind, intent } of e?.sends ?? []) legend.message(kind, intent);
    }
    legend.frame(frames[1] as Frame);
  };
  const shown = at ? Math.max(eventAt(session.run, at), session.first) : session.first;
  await tell(session.first, end ? Math.max(eventAt(session.run, end), shown) : session.run.count);
  // One after the other, as a reader may press them: a node is crashed before it is started again.
  let k = shown;
  for (const line of end ? [] : acts.flatMap((lines) => lines.split("\n"))) {
    const t = session.run.timeOf(k);
    k = await session.act(k, t, line).catch((e: unknown) => {
      if (e instanceof Refused) return k; // it is meant for the moment at which the figure stops
      throw e;
    });
    await session.reach(t + ahead);
    await tell(k, session.run.count);
    k = session.run.count;
  }
  if (!view || view.split(" ").includes("spacetime")) legend.time();
  session.close();
  return legend.signs.map(({ drawn, ...sign }) => {
    for (const gone of drawn.querySelectorAll('[display="none"]')) gone.remove();
    return { ...sign, drawn: drawn.outerHTML };
  });
}

/** A framed figure's size in a window. */
function framedIn(windowWidth: number, height: number, heights: string, view: string): Sizes {
  const placement = placeFigure(windowWidth, height, { leastHeight: (width) => listedHeight(heights, width), view });
  return { figure: placement.width, cluster: placement.width, spacetime: placement.width, frame: uncrampedHeight(placement) };
}

async function first(told: Told, wanted: Wanted): Promise<First> {
  let heights = "";
  const isFramed = wanted.attributes["data-layout"] === "framed", view = wanted.attributes["view"] ?? "";
  const drawn = async (as: Sizes): Promise<Element> => {
    size = as;
    const figure = await figureOf(told.again(), wanted);
    if (isFramed) heights ||= frameHeights(figure);
    return figure.element;
  };
  const place = wanted.key.split(" ", 1)[0] ?? "";
  // A framed figure's size depends on its heights, which the first drawing measures.
  const trial = isFramed ? await drawn(framedIn(390, 664, heights, view)) : undefined;
  const onPhone = isFramed ? framedIn(390, 664, heights, view) : slim, phone = size.frame === onPhone.frame ? trial : undefined;
  const desk = await drawn(isFramed ? framedIn(1366, 768, heights, view) : (broad[place] ?? lesson)), list = [...desk.querySelectorAll('.cluster [role="option"]')].map((o) => o.textContent ?? "").filter((text) => !text.startsWith("link "));
  both(desk, phone ?? (await drawn(onPhone)));
  still(desk);
  return {
    class: desk.className.split(" ").filter((c) => c !== "narrow" && c !== "mid").join(" "),
    label: desk.getAttribute("aria-label") ?? "",
    parts: desk.innerHTML.split("<!--cut-->"),
    list,
    ...(isFramed && { heights }),
    ...(wanted.legend && { signs: await signs(told.again(), wanted, wanted.legend) }),
  };
}

const [from = "", to = ""] = process.argv.slice(2);
let told = new Told(), of = "";
const firsts: Record<string, First> = {};
for (const wanted of JSON.parse(readFileSync(from, "utf8")) as Wanted[]) {
  if (wanted.text !== of) [told, of] = [new Told(), wanted.text];
  try {
    firsts[wanted.key] = await first(told, wanted);
  } catch (e) {
    throw new Error(`${wanted.key}: ${String(e)}`);
  }
}
writeFileSync(to, JSON.stringify(firsts));
process.exit(0); // timers of figures would keep it alive
