// Names the messages in a recording's space-time diagram, wherever a label fits beside its arrow.

import { isLost } from "../../drawing/draw/arrow";
import { litness, onSheet } from "../../drawing/draw/flights";
import { textWidth } from "../../drawing/draw/measure";
import { isCrowd } from "../../drawing/draw/message-bars";
import type { Layer } from "../../drawing/draw/over";
import { covered, overlap, type Box, type Stroke } from "../../drawing/draw/room";
import type { Arrow } from "../../model/engine/run-items";
import type { SpaceTimeData } from "../../model/view/scene";
import type { Sheet } from "../../drawing/draw/sheet";
import { make, Pool, set, setText, show } from "../../drawing/draw/svg";
import { CitationMarks } from "./citations";

/** In px. */
const fontSize = 11.5, lineHeight = 13, gap = 5;
/** A TCP or control message whose arrow is narrower than this, in px, gets no label. */
const steepBelow = 16;
/** The most characters of a label. The event list has the rest. */
const maxLength = 40;
/** Placing labels takes quadratic time. */
const maxLabels = 120;

const truncated = (text: string): string => (text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text);

/** The detail of a TCP message, including a reset, only identifies its connection. */
const hasPayload = ({ arg = "", intent }: Arrow): boolean => arg !== "" && intent !== "beat" && !/^connection \d+\b/.test(arg);

const strokeOf = (a: Arrow, sheet: Sheet): Stroke => ({ x0: sheet.x(a.leaves), y0: sheet.y(a.from), x1: sheet.x(a.lands), y1: sheet.y(a.to) });

/** The places for a label: on either side of the arrow, between the rows that it crosses. */
function placesBeside({ x0, y0, x1, y1 }: Stroke, width: number, rowHeight: number): Box[] {
  const rows = Math.max(1, Math.round(Math.abs(y1 - y0) / rowHeight)), dy = y1 - y0 || -rowHeight;
  const shifts = rowHeight > 3.5 * lineHeight ? [0, -lineHeight, lineHeight] : [-lineHeight / 2, lineHeight / 2];
  const clear = gap + Math.abs(((x1 - x0) / dy) * lineHeight) / 2;
  return shifts.flatMap((shift) => Array.from({ length: rows }, (_, row) => y0 + (dy * (row + 0.5)) / rows + shift)).flatMap((y) => {
    const x = x0 + ((x1 - x0) * (y - y0)) / dy;
    return [x - clear - width, x + clear].map((left) => ({ x0: left, x1: left + width, y0: y - 6, y1: y + 6 }));
  });
}

export class MessageLabels implements Layer {
  readonly root = make("g");
  readonly citations = new CitationMarks();
  readonly #labels = make("g", "message-labels");
  readonly #texts = new Pool<SVGTextElement>(this.#labels, () => make("text"));
  #drawn: { text: SVGTextElement; box: Box }[] = [];

  constructor() {
    this.root.append(this.citations.root, this.#labels);
  }

  draw(d: SpaceTimeData, sheet: Sheet, taken: readonly Box[]): void {
    const all = d.decl.recording ? onSheet(d.arrows, sheet) : [], numbers = this.citations.draw(d, all, sheet);
    const isCause = (a: Arrow): boolean => litness(a, d) === "cause" || this.citations.has(a);
    const rank = (a: Arrow): number => (a.intent === "beat" ? 2 : 0) + (isCause(a) ? 0 : 1);
    const arrows = (isCrowd(all, d.nodes, sheet) ? all.filter(isCause) : all)
      .filter((a) => a.intent !== "beat" || sheet.x(a.lands) - sheet.x(a.leaves) > steepBelow)
      .sort((a, b) => Math.abs(a.lands - d.now) - Math.abs(b.lands - d.now)).slice(0, maxLabels)
      // The left side is taken first, so a request reads before its response.
      .sort((a, b) => rank(a) - rank(b) || a.leaves - b.leaves);
    const strokes = arrows.filter((a) => a.intent !== "beat" || isCause(a)).map((a) => strokeOf(a, sheet)), used = [...taken, ...numbers];
    const edges = [sheet.x(d.from), sheet.x(d.to)], crossings = (box: Box): number => strokes.filter((s) => covered(box, s) > 0).length;
    const isFree = (box: Box): boolean => !edges.some((x) => box.x0 < x && x < box.x1) && !used.some((other) => overlap(other, box) > 0);
    this.#drawn = [];
    for (const a of arrows) {
      const cause = isCause(a), names = hasPayload(a) ? [`${a.kind} ${a.arg}`, a.kind] : [a.kind];
      const options = names.map(truncated).flatMap((name) =>
        placesBeside(strokeOf(a, sheet), textWidth(name, fontSize, cause), sheet.rowHeight).filter(isFree).map((box) => ({ name, box })));
      // A label that lies across another arrow could be taken for that one's. A cause's color tells them apart.
      // A cited message's detail is worth one crossing.
      const detailed = this.citations.has(a) ? options.filter((o) => o.name !== a.kind) : [];
      const best = detailed.find((o) => !crossings(o.box)) ?? detailed.find((o) => crossings(o.box) === 1) ?? options.find((o) => !crossings(o.box))
        ?? (rank(a) === 0 ? options.sort((p, q) => crossings(p.box) - crossings(q.box))[0] : undefined);
      if (!best) continue;
      used.push({ ...best.box, x0: best.box.x0 - gap, x1: best.box.x1 + gap });
      this.#write(best.name, best.box, cause ? `${isLost(a) ? "t-fault" : "t-acc"} t-b` : a.intent === "beat" ? "t-faint" : isLost(a) ? "t-fault" : "");
    }
    this.#texts.sweep();
  }

  clip(from: number, to: number): void {
    for (const { text, box } of this.#drawn) show(text, box.x0 >= from && box.x1 <= to);
  }

  #write(name: string, box: Box, style: string): void {
    const text = this.#texts.take();
    set(text, "class", `t-s halo ${style}`);
    set(text, "x", box.x0);
    set(text, "y", box.y1 - 2);
    setText(text, name);
    this.#drawn.push({ text, box });
  }
}
