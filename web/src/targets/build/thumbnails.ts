// Runs in Node during the site build, and draws the thumbnails of protocols and lessons as static SVG.

import type { Card, Stage, Story } from "../../base/bridge/schema";
import type { ModuleName } from "../../base/bridge/ask";
import { readFileSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import type { Scene } from "../../model/view/scene";
import { make, size } from "../../drawing/draw/svg";
import { Session } from "../../model/engine/session";
import { eventAt, parseMoment } from "../../model/engine/time";
import { bringWidgets } from "../../drawing/stage/graph-loader";
import { thumbnail } from "../../drawing/stage/thumbnail";
import { circles } from "./circles";
import { Told } from "./engines";

/** A thumbnail to draw. A sandbox has the attribute "sandbox"; a lesson's figure may have "at", "stop", "branch" and "gate". */
interface Wanted {
  readonly key: string;
  readonly module: ModuleName;
  readonly text: string;
  readonly attributes: Readonly<Record<string, string>>;
}

/** An event, and a time between it and the next. */
interface Position {
  k: number;
  t: number;
}

/** The size in px. gallery.css reserves the same. */
const width = 272, height = 160;

/** How long after a chapter's key event its effects are visible, in message latencies. */
const flightsAfter = 2.5;

/** A picture with less richness looks empty. Then this many other moments are tried. */
const minRichness = 3, samples = 24;

Object.assign(globalThis, { document: parseHTML("<html></html>").document });
// Sessions size their requests by the clock. One that stands still makes the build reproducible.
Object.defineProperty(performance, "now", { value: () => 0 });

async function storyOf(session: Session, options: string): Promise<Story> {
  for (;;) {
    const story = await session.ask(`story ${session.id}${options}`);
    if (!story.more) return story;
  }
}

/** The most telling moment after event from and up to time end: where harm first shows, or else just after the first consequence of a fault. */
function keyMoment({ run }: Session, { chapters }: Story, from: number, end: number): Position {
  const later = chapters.filter((c) => c.event >= from && c.t <= end), harm = later.find((c) => c.harm && run.timeOf(c.harm.event) <= end)?.harm;
  const fault = later.findIndex((c) => c.icon), key = later.find((c, i) => i > fault && c.t > 0 && !c.icon);
  const start = harm ? run.timeOf(harm.event) : key ? key.t : ((later[fault]?.t ?? end) + end) / 2;
  const next = Math.min(end, later.find((c) => c.t > start)?.t ?? end), t = Math.min(start + flightsAfter * run.usualFlight, (start + next) / 2);
  return { k: run.countAt(t), t };
}

/** Starts a sandbox's first incident after the warm-up, and finds its key moment. */
async function sandboxMoment(session: Session): Promise<Position> {
  const { warmup = 0, settle = 0 } = session.decl.sandbox ?? {};
  await session.reachScriptEnd();
  await session.reach(warmup);
  const from = await session.act(session.run.countAt(warmup), warmup, 0);
  await session.reach(warmup + settle);
  return keyMoment(session, await storyOf(session, " sandbox"), Math.min(from, session.run.countAt(warmup - 1) + 1), warmup + settle);
}

/** Finds the moment of a lesson's figure. If a prediction is made on it, that is the last one that doesn't give the answer away. */
async function figureMoment(session: Session, { at = "", stop = "", branch, gate }: Wanted["attributes"]): Promise<Position> {
  const limit = parseMoment(gate === undefined ? stop : gate || at || "0ms");
  if (branch || !limit) await session.reachScriptEnd();
  if (branch) await session.switchTo(branch);
  if (limit) await session.reach(limit.t);
  if (gate !== undefined && limit) return { k: eventAt(session.run, limit), t: limit.t };
  const end = limit?.t ?? session.now;
  return keyMoment(session, await storyOf(session, ` upto=${session.run.countAt(end)}`), session.run.countAt(parseMoment(at)?.t ?? 0), end);
}

const showsLoss = (card: Card): boolean => (card.widgets ?? []).some((w) => w.lines?.some((l) => l.gone?.length));

/** If the thumbnail is one card of a group, replaces it with a member that shows lost data. */
function preferLoss(stage: Stage): Stage {
  const group = stage.thumbnail.length === 1 && stage.cards.find((c) => c.id === stage.thumbnail[0])?.group;
  const loser = group && stage.cards.find((c) => c.group === group && showsLoss(c));
  return loser ? { ...stage, thumbnail: [loser.id] } : stage;
}

/** Draws the run at a position. topology: draw the nodes as icons, instead of the widgets that the protocol names. */
async function picture(session: Session, { k, t }: Position, topology = false): Promise<SVGSVGElement> {
  const frame = await session.frame(Math.max(k, session.first)), { stage } = frame, svg = make("svg", "ql-fig");
  const scene: Scene & { height: number } = { width, height, decl: session.decl, frame, t, flying: session.run.flying(frame.event, t), still: true, changed: new Set() };
  size(svg, width, height);
  if (stage) await bringWidgets(stage);
  // As icons, a diagram would say less than circles with their statuses.
  svg.append(stage && !(topology && stage.rows) ? thumbnail(scene, topology ? { ...stage, thumbnail: [] } : preferLoss(stage)) : circles(scene));
  for (const e of [...svg.querySelectorAll("g")].reverse()) {
    e.removeAttribute("data-card");
    if (!e.firstChild) e.remove();
  }
  return svg;
}

/** How much data a picture shows, not counting headings and empty slots. Of dots, only those that differ from the most common kind count. */
function richness(svg: SVGSVGElement): number {
  const dots = [...svg.querySelectorAll(".sg-dot")].map((d) => d.getAttribute("class")), usual = Math.max(0, ...[...new Set(dots)].map((kind) => dots.filter((d) => d === kind).length));
  return dots.length - usual + svg.querySelectorAll(".sg-cell, .sg-ok, .sg-failed, .sg-state, .sg-card, .sg-sign, .n, text:not(.t-faint, .t-dim, .t-b)").length;
}

/** If a sandbox shows too little at its key moment, draws it at other times between its start and its end, and returns the richest. */
async function sandboxPicture(session: Session): Promise<SVGSVGElement> {
  const key = await picture(session, await sandboxMoment(session)), { warmup = 0, settle = 0 } = session.decl.sandbox ?? {};
  let best = key;
  for (let i = 1; i <= samples && richness(key) < minRichness; i++) {
    const t = ((warmup + settle) * i) / samples, other = await picture(session, { k: session.run.countAt(t), t });
    if (richness(other) > richness(best)) best = other;
  }
  return best;
}

/** A lesson may ask its question before there is any data. Its figure is then drawn as its topology. */
async function figurePicture(session: Session, attributes: Wanted["attributes"]): Promise<SVGSVGElement> {
  const position = await figureMoment(session, attributes), widgets = await picture(session, position);
  return richness(widgets) < minRichness ? picture(session, position, true) : widgets;
}

async function draw({ module, text, attributes }: Wanted): Promise<string> {
  const session = new Session(new Told().again(), module, () => undefined, () => undefined);
  session.slice = 4000;
  await session.open(text);
  const svg = await ("sandbox" in attributes ? sandboxPicture(session) : figurePicture(session, attributes));
  session.close();
  return svg.outerHTML;
}

const [input = "", output = ""] = process.argv.slice(2), drawn: Record<string, string> = {};
for (const wanted of JSON.parse(readFileSync(input, "utf8")) as Wanted[]) {
  drawn[wanted.key] = await draw(wanted).catch((e: unknown) => Promise.reject(new Error(`${wanted.key}: ${String(e)}`)));
}
writeFileSync(output, JSON.stringify(drawn));
