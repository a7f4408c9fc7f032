// The messages of a space-time diagram: arrows while they can be told apart, and histogram lanes when there are too many.

import { arrowParts, type Lit } from "./arrow";
import { epochClass } from "./ink";
import { isCrowd, messageBars } from "./message-bars";
import type { Arrow } from "../../model/engine/run-items";
import type { SpaceTimeData } from "../../model/view/scene";
import type { Sheet } from "./sheet";
import { Keyed, make, set, show } from "./svg";

/** Among histogram lanes, up to this many messages that an action dropped, delayed or held keep their arrows. */
const SINGLED_OUT = 40;

class ArrowMark {
  readonly root = make("g");
  private readonly line = make("path");
  private tip: SVGPathElement | undefined;
  private brackets: SVGPathElement | undefined;
  private cross: SVGPathElement | undefined;
  private drawn = "";

  constructor() {
    this.root.append(this.line);
  }

  draw(a: Arrow, sheet: Sheet, version: number, lit: Lit, tinted: boolean): void {
    const key = `${version} ${a.leaves} ${a.lands} ${a.fate} ${lit} ${a.hold?.from ?? ""} ${a.hold?.to ?? ""}`;
    if (key === this.drawn) return;
    this.drawn = key;
    const parts = arrowParts(a, sheet, lit);
    set(this.root, "class", tinted ? epochClass(a.epoch).trim() : "");
    set(this.line, "class", parts.cls);
    set(this.line, "d", parts.line);
    this.tip = this.optional(this.tip, parts.tip, parts.cls.replace(" late bent", "").replace(" bent", ""));
    this.brackets = this.optional(this.brackets, parts.brackets, "brk");
    this.cross = this.optional(this.cross, parts.cross, parts.chance ? "mk chance" : "mk");
  }

  private optional(e: SVGPathElement | undefined, d: string | undefined, cls: string): SVGPathElement | undefined {
    if (!d) {
      if (e) show(e, false);
      return e;
    }
    const made = e ?? make("path");
    if (!e) this.root.append(made);
    show(made, true);
    set(made, "class", cls);
    set(made, "d", d);
    return made;
  }
}

export class Flights {
  readonly back = make("g");
  readonly effects = make("g");
  readonly causes = make("g");
  readonly bars = make("g");
  /** Whether the last draw used histogram lanes. */
  crowd = false;
  private readonly plain = new Keyed(this.back, () => new ArrowMark());
  private readonly after = new Keyed(this.effects, () => new ArrowMark());
  private readonly before = new Keyed(this.causes, () => new ArrowMark());
  private readonly sent = make("path", "sent-bars");
  private readonly lost = make("path", "sent-bars lost");

  constructor() {
    this.bars.append(this.sent, this.lost);
  }

  /** hasBars: whether a node's row has bars of bulk traffic already. */
  draw(d: SpaceTimeData, sheet: Sheet, version: number, hasBars: (node: string) => boolean): void {
    const visible = onSheet(d.arrows, sheet), crowd = (this.crowd = isCrowd(visible, d.nodes, sheet));
    const touched = visible.filter((a) => a.hold || a.fate === "dropped" || a.fate === "delayed"), singled = new Set(touched.length > SINGLED_OUT ? [] : touched);
    for (const a of visible) {
      const lit = litness(a, d), layer = lit === "cause" ? this.before : lit === "effect" ? this.after : this.plain;
      if (!crowd || lit || singled.has(a)) layer.take(a.m).draw(a, sheet, version, lit, !!d.decl.epoch);
    }
    const [sent, lost] = messageBars(crowd ? visible.filter((a) => !hasBars(a.from)) : [], sheet);
    set(this.sent, "d", sent || "M0 0");
    set(this.lost, "d", lost || "M0 0");
    for (const layer of [this.plain, this.after, this.before]) layer.sweep();
  }
}

/** Arrows that touch the sheet, between nodes that have a row. */
export function onSheet(arrows: readonly Arrow[], sheet: Sheet): Arrow[] {
  return arrows.filter((a) => {
    const until = a.hold ? Math.max(a.lands, a.hold.to) : a.lands;
    return a.leaves <= sheet.to && until >= sheet.from && sheet.has(a.from) && sheet.has(a.to);
  });
}

/** An arrow is a cause when it joins two causes, a consequence when what it led to is one. */
export function litness(a: Arrow, d: SpaceTimeData): Lit {
  if (d.chosen === undefined || a.got === undefined) return "";
  const before = (k: number): boolean => k === d.chosen || d.causes.has(k);
  const after = (k: number): boolean => k === d.chosen || d.consequences.has(k);
  return before(a.sent) && before(a.got) ? "cause" : after(a.sent) && after(a.got) ? "effect" : "";
}
