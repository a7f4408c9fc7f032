// Draws the frames of a real run as a page does, on a desk and on a phone, and looks at where their words are.

import type { Asks } from "../../src/base/bridge/ask";
import type { Flying } from "../../src/model/engine/run-items";
import { Picture } from "../../src/drawing/picture/picture";
import { bringPicture } from "../../src/drawing/picture/renderers";
import { embedStage } from "../../src/assembly/layouts/stage-height";
import { isQuiet } from "../../src/model/engine/run";
import { Crowds } from "../../src/figure/crowds";
import { chartsStandBeside } from "../../src/figure/stage-charts";
import type { Scene } from "../../src/model/view/scene";
import type { View } from "../../src/model/view/view";
import { Session } from "../../src/model/engine/session";
import { inspect } from "./words";

type Room = Pick<Scene, "width" | "height" | "maxHeight" | "unscaled">;

/** A room that a stage fits by taking its compact form. */
const within = (width: number, height: number): Room => ({ width, height, maxHeight: height, unscaled: true });

/** The sizes that a cluster is drawn at: on a desk, on a phone, and above a lesson's text on a phone. */
const SIZES = [{ width: 928, height: 352 }, { width: 328, height: 330 }, within(374, 300)];

/** The engines are the test's own, behind one address. */
const engines: Asks = {
  async ask<T>(_: string, request: string): Promise<T> {
    const response = await fetch("/ask", { method: "POST", body: request }), answer = (await response.json()) as T & { error?: { text: string } };
    if (answer.error) throw new Error(`${request.split("\n", 1)[0]}: ${answer.error.text}`);
    return answer;
  },
};

/** Some of the events at which there is anything new to see: the first, the last, and as many between them as are wanted. */
function moments(session: Session, most: number): number[] {
  const all: number[] = [];
  for (let k = session.first; k <= session.run.count; k++) {
    const e = session.run.event(k);
    if (e && (k === session.first || k === session.run.count || !isQuiet(e))) all.push(k);
  }
  return all.length <= most ? all : Array.from({ length: most }, (_, i) => all[Math.round((i * (all.length - 1)) / (most - 1))] as number);
}

/** A message that nobody can see: its glyph is under a badge of a node. */
function hidden(svg: SVGSVGElement): string[] {
  const middle = (e: Element): [number, number] => {
    const b = e.getBoundingClientRect();
    return [(b.left + b.right) / 2, (b.top + b.bottom) / 2];
  };
  const badges = [...svg.querySelectorAll("circle.badge")].map(middle);
  return [...svg.querySelectorAll("g.m.waiting path.gi")].filter((g) => {
    const [x, y] = middle(g);
    return badges.some(([bx, by]) => Math.hypot(bx - x, by - y) < 12);
  }).map(() => "what waits is under a badge");
}

/** What is wrong in a scenario's frames, each fault once. */
async function look(text: string, most: number): Promise<string[]> {
  const session = new Session(engines, "", () => undefined, (e) => { throw e; });
  await session.open(text);
  await session.reachScriptEnd();
  const faults = new Set<string>(), crowds = new Crowds(() => undefined);
  // Everything is fetched first: while the page waits, the browser would paint what has been drawn so far.
  const frames = new Map<number, View["frame"]>();
  for (const k of moments(session, most)) frames.set(k, await session.frame(k));
  await Promise.all([...frames.values()].map(bringPicture));
  for (const size of SIZES) {
    const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg"), view = new Picture(svg);
    document.body.append(svg);
    // The compact form shares most of its drawing code, so every third frame is enough.
    for (const [k, whole] of [...frames].filter((_, i) => !("unscaled" in size) || i % 3 === 1)) {
      // Only what these have is looked at where nodes are gathered.
      const { frame } = crowds.gather({ decl: session.decl, frame: whole } as View), t = session.run.timeOf(k), next = session.run.timeOf(k + 1);
      // When it happens, and, where messages are on their way, halfway to what happens next.
      for (const at of next > t ? [t, (t + next) / 2] : [t]) {
        const flying: Flying[] = session.run.flying(k, at);
        if (at > t && !flying.length) continue;
        view.render({ ...size, decl: session.decl, frame, t: at, flying, changed: new Set(), still: true });
        for (const f of [...inspect(svg, ""), ...hidden(svg)]) faults.add(`event ${k} at ${size.width} px${f.startsWith(":") ? "" : ": "}${f}`);
      }
    }
    svg.remove();
  }
  session.close();
  return [...faults];
}

/** The room that a sandbox's stage has in a window of 1366 × 768, in px; the width beside charts; and the height under consoles. */
const laptop = { width: 988, height: 490, besideCharts: 589, underConsoles: 246 };

/** The width of the stage in a 600 px column. */
const embedWidth = 598;

/** What is wrong with the compact form of a sandbox's stage, at an early and a late frame. grows: it is known not to fit. */
function faultsInEmbed(decl: Scene["decl"], frames: readonly Scene["frame"][], grows: boolean): string[] {
  const faults: string[] = [], places = new Set<string>(), most = embedStage.oneColumn;
  for (const frame of frames) {
    const svg = document.body.appendChild(document.createElementNS("http://www.w3.org/2000/svg", "svg")), picture = new Picture(svg);
    picture.render({ ...within(embedWidth, most), decl, frame, t: frame.t, flying: [], changed: new Set(), still: true });
    const cards = frame.stage?.cards.filter((c) => c.style !== "heading") ?? [];
    const fits = svg.clientHeight <= most && !frame.stage?.consoles;
    if (fits === grows) faults.push(fits ? "it fits an embed, but is listed as growing" : `it is ${svg.clientHeight} px high in an embed`);
    faults.push(...inspect(svg, "in an embed"), ...cards.filter((c) => !picture.boxOf(c.id)).map((c) => `an embed lacks ${c.id}`));
    places.add(JSON.stringify(cards.map((c) => picture.boxOf(c.id))));
    svg.remove();
  }
  return places.size > 1 ? [...faults, "its cards move in an embed"] : faults;
}

/** What keeps a sandbox's stage from fitting a laptop's window, or an embed. */
async function fit(text: string, growsInEmbed: boolean): Promise<string[]> {
  const session = new Session(engines, "", () => undefined, (e) => { throw e; });
  await session.open(text);
  await session.reachScriptEnd();
  const { decl } = session, { frame } = new Crowds(() => undefined).gather({ decl, frame: await session.frame(session.run.count) } as View);
  await session.reach(decl.sandbox?.warmup ?? 0);
  const later = new Crowds(() => undefined).gather({ decl, frame: await session.frame(session.run.count) } as View).frame;
  session.close();
  await bringPicture(frame);
  const svg = document.body.appendChild(document.createElementNS("http://www.w3.org/2000/svg", "svg"));
  const width = chartsStandBeside(decl, frame) ? laptop.besideCharts : laptop.width, height = frame.stage?.consoles ? laptop.underConsoles : laptop.height;
  new Picture(svg).render({ width, height, maxHeight: height, decl, frame, t: frame.t, flying: [], changed: new Set(), still: true });
  const faults = [...inspect(svg, "at the start"), ...(svg.clientHeight > height ? [`the stage is ${svg.clientHeight} px high, and has room for ${height}`] : [])];
  svg.remove();
  return [...faults, ...faultsInEmbed(decl, [frame, later], growsInEmbed)];
}

void Promise.all(["400 12px 'QL Sans'", "650 12px 'QL Sans'"].map((f) => document.fonts.load(f))).then(() => {
  Object.assign(window, { look, fit });
  document.body.append(Object.assign(document.createElement("p"), { id: "ready" }));
});
