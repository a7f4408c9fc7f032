// What the diagram draws for a description, and how large. Sizes are estimated from the text and never measured, so nothing jumps during playback.

import type { DesignComponent, DesignConnection, DesignDescription, DesignNote } from "../../../base/bridge/schema";
import type { Point } from "../description";
import { clamp, step, type Size } from "./geometry";

/** A box or a note. */
export interface Shape extends Size {
  readonly name: string;
  readonly position: Point | null;
  /** The region that has all of its machines, or "". */
  readonly region: string;
}

export interface Box extends Shape {
  readonly component: DesignComponent;
  readonly subtitle: string;
  /** Whether the subtitle has a line to itself. */
  readonly stacked: boolean;
  /** Whether it lists one machine a row, with room for log entries. */
  readonly rows: boolean;
  /** tag: its region, if the box spans several. */
  readonly machines: readonly { readonly name: string; readonly short: string; readonly tag: string }[];
  readonly lines: readonly string[];
  readonly connected: boolean;
}

export interface Link {
  readonly id: string;
  readonly from: string;
  /** The box where the arrow ends. */
  readonly to: string;
  readonly label: Size;
}

export interface Arrow extends Link {
  readonly connection: DesignConnection;
  readonly details: readonly string[];
  /** Whether no other arrow joins the same boxes. Traffic is counted between boxes, so only then is it this arrow's. */
  readonly alone: boolean;
}

export interface Shapes {
  readonly boxes: readonly Box[];
  readonly notes: readonly (Shape & { readonly note: DesignNote })[];
  readonly arrows: readonly Arrow[];
}

const line = 17, widest = 264, mostBoxesWithRows = 7;
const roundUp = (v: number): number => Math.ceil(v / step) * step;
const longest = (texts: readonly string[]): number => Math.max(0, ...texts.map((t) => t.length));
export const shortName = (machine: string): string => machine.slice(machine.lastIndexOf(".") + 1);

function boxOf(d: DesignDescription, c: DesignComponent): Box {
  const regionOf = (machine: string): string => d.regions.find((r) => r.machines.includes(machine))?.name ?? "";
  const regions = new Set(c.machines.map(regionOf)), spans = regions.size > 1;
  const shown = c.role === "visitors" && c.machines.length === 1 ? [] : c.machines;
  const machines = shown.map((name) => ({ name, short: shortName(name), tag: spans ? regionOf(name) : "" }));
  const rate = (route: string): number => Math.max(0, ...d.loads.filter((l) => l.visitors === c.name && l.route === route).map((l) => l.rate));
  const steady = (route: string): boolean => d.loads.filter((l) => l.visitors === c.name && l.route === route).length === 1;
  const lines = c.handlers.map((h) => (c.role !== "visitors" ? h.title : steady(h.name) ? `${h.name} ${Number(rate(h.name).toPrecision(3))}/s` : h.name));
  const subtitle = [c.title, c.summary].filter(Boolean).join(" · ");
  const rows = c.role === "queue" && !spans && machines.length > 1 && machines.length <= 5 && d.components.length <= mostBoxesWithRows;
  const chips = machines.map((m) => Math.max(28, 12 + 7.5 * m.short.length + (m.tag ? 4 + 6.5 * m.tag.length : 0)) + 4);
  const head = 46 + 8.2 * c.name.length, sub = 6.5 * subtitle.length, allChips = chips.reduce((a, b) => a + b, 0);
  const wanted = Math.max(head + sub <= 168 ? head + sub + 6 : Math.max(head, Math.min(sub + 22, 192)), 22 + 7.9 * longest(lines), Math.min(allChips + 20, 192));
  const w = rows ? widest : roundUp(clamp(wanted, 132, widest)), stacked = head + sub + 6 > w;
  let chipRows = 0, free = 0;
  for (const chip of chips) [chipRows, free] = chip > free ? [chipRows + 1, w - 18 - chip] : [chipRows, free - chip];
  const body = (rows ? line + 28 * machines.length : 32 * chipRows) + line * lines.length;
  const connected = d.connections.some((k) => k.from === c.name || k.to === c.name || k.via === c.name) || c.role === "job";
  const region = spans ? "" : ([...regions][0] ?? "");
  return { name: c.name, position: c.position, region, w, h: Math.max(84, 64 + (stacked ? line : 0) + body), component: c, subtitle, stacked, rows, machines, lines, connected };
}

function arrowOf(d: DesignDescription, c: DesignConnection): Arrow {
  const to = c.via || c.to, details = c.detail ? c.detail.split(" · ") : [];
  const alone = !d.connections.some((other) => other !== c && other.from === c.from && (other.via || other.to) === to);
  const w = clamp(Math.max(6.6 * c.label.length + (c.order ? 17 : 0), 5.8 * longest(details)) + 6, 40, 150);
  return { id: c.id, from: c.from, to, label: { w, h: 16 + 14 * (details.length + Number(alone)) }, connection: c, details, alone };
}

export function shapesOf(d: DesignDescription | undefined): Shapes {
  if (!d) return { boxes: [], notes: [], arrows: [] };
  const height = (text: string): number => 24 + 19 * Math.max(2, text.split("\n").reduce((n, part) => n + Math.ceil((part.length + 1) / 20), 0));
  return {
    boxes: d.components.map((c) => boxOf(d, c)),
    notes: d.notes.map((note) => ({ name: note.name, position: note.position, region: "", w: 180, h: height(note.text), note })),
    arrows: d.connections.map((c) => arrowOf(d, c)),
  };
}
