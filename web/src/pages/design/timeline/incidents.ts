// The incidents as bars that can be selected, moved, resized and removed.

import type { DesignIncident } from "../../../base/bridge/schema";
import { computed, untracked, type ReadonlySignal } from "@preact/signals-core";
import { drag, type D3DragEvent } from "d3-drag";
import { select } from "d3-selection";
import { fill, h, setAttr, setText } from "../../../base/dom/dom";
import * as Say from "../../../base/words/design-run";
import { Words } from "../../../base/words/design-run";
import type { Workspace } from "../workspace";
import { dragged, lanesOf, shortest, type Axis, type Grip } from "./axis";
import { shownDescription } from "./shown";

/** The share of the axis that a bar takes at least. */
const narrowest = 0.025;
const keyStep = 500_000;

const notation = (us: number): string => `${Math.round(us / 1000) / 1000}s`;
const endOf = ({ start, end }: DesignIncident): number => Math.max(start, end);
const gripOf = (grip: Grip): HTMLElement => h("i", { "data-grip": grip });

export function incidentsOf(workspace: Workspace, axis: ReadonlySignal<Axis>): HTMLElement {
  const { playback, selection } = workspace, element = h("div", { class: "incidents", role: "group", "aria-label": Words.incidents, tabindex: -1 });
  const all = (): readonly DesignIncident[] => untracked(() => shownDescription(workspace))?.incidents ?? [];
  // Moving a box must not replace a bar that someone is dragging.
  const key = computed(() => JSON.stringify([playback.previewed.value, shownDescription(workspace)?.incidents]));
  let bars = new Map<number, HTMLElement>();
  /** The move that the engine is making. Keys and drags that come meanwhile change its period, and are applied after it. */
  let moving: { readonly line: number; to: [start: number, end: number] } | undefined;

  function place(bar: HTMLElement, { end: repaired }: DesignIncident, start: number, end: number): void {
    const from = axis.peek().share(start), to = repaired < 0 ? 1 : axis.peek().share(end);
    Object.assign(bar.style, { left: `${from * 100}%`, width: `${Math.max(narrowest, to - from) * 100}%` });
  }

  function render(): void {
    const scale = axis.peek(), previewed = playback.previewed.peek() !== undefined, incidents = all();
    const focused = [...bars].find(([, bar]) => bar === document.activeElement)?.[0];
    const lanes = lanesOf(incidents.map(({ start, end }) => [scale.share(start), end < 0 ? 1 : Math.max(scale.share(end), scale.share(start) + narrowest)]));
    bars = new Map(incidents.map((incident, i) => [incident.line, barOf(incident, lanes[i] ?? 0)]));
    element.style.setProperty("--lanes", String(Math.max(0, ...lanes) + 1));
    fill(element, ...bars.values(), !previewed && !incidents.length && h("span", { class: "none" }, Words.noIncidents));
    mark();
    if (focused !== undefined) (bars.get(focused) ?? element).focus();
  }

  function mark(): void {
    const selected = selection.peek();
    for (const [line, bar] of bars) if (bar.matches("button")) setAttr(bar, "aria-pressed", String(selected?.kind === "incident" && selected.line === line));
  }

  async function move(incident: DesignIncident, start: number, end: number): Promise<void> {
    const bar = bars.get(incident.line);
    if (bar) place(bar, incident, start, end);
    if (moving?.line === incident.line) return void (moving.to = [start, end]);
    // A change during a drag may have put another incident on this line.
    const current = all().some((i) => i.line === incident.line && i.title === incident.title);
    if (moving || !current || (start === incident.start && end === endOf(incident))) return render();
    moving = { line: incident.line, to: [start, end] };
    const done = await workspace.edit(`${incident.move} ${notation(start)} ${notation(end - start)}`);
    const { to } = moving;
    moving = undefined;
    render();
    if (done === undefined) return;
    // The text keeps its actions in order, so the incident may be on another line now.
    const [now] = all().filter((i) => i.box === incident.box && i.machine === incident.machine).sort((a, b) => Math.abs(a.start - start) - Math.abs(b.start - start));
    if (!now) return;
    selection.value = { kind: "incident", line: now.line };
    bars.get(now.line)?.focus();
    if (to[0] !== start || to[1] !== end) await move(now, ...to);
  }

  function onKey(e: KeyboardEvent, incident: DesignIncident): void {
    const by = e.key === "ArrowLeft" ? -keyStep : e.key === "ArrowRight" ? keyStep : 0;
    if (!by && e.key !== "Delete" && e.key !== "Backspace") return;
    e.preventDefault();
    e.stopPropagation();
    if (moving && (!by || moving.line !== incident.line)) return;
    const [start, end] = moving?.to ?? [incident.start, endOf(incident)];
    if (!by) void workspace.edit(incident.remove).then((done) => done !== undefined && (selection.value = undefined));
    else if (!incident.move) workspace.notify(Words.fixedTimes);
    else if (!e.shiftKey || incident.end > incident.start) void move(incident, ...dragged(start, end, e.shiftKey ? "end" : "whole", by, shortest, axis.peek().end));
  }

  function barOf(incident: DesignIncident, lane: number): HTMLElement {
    const { line, start } = incident, end = endOf(incident), label = h("span", {}, incident.label), resizes = incident.move !== "" && end > start;
    const title = incident.move ? Say.incident(incident.label, start, incident.end) : incident.title;
    // A trial's incidents are not the design's, so they can't be changed.
    const trial = playback.previewed.peek() !== undefined;
    const bar = trial ? h("div", { class: "incident", title, role: "img", "aria-label": title }, label) : h("button", { type: "button", class: "incident", "data-incident": line, title, "aria-label": title, "aria-description": Words.incidentKeys,
      click: () => void (selection.value = { kind: "incident", line }), keydown: (e) => onKey(e as KeyboardEvent, incident) },
    resizes && gripOf("start"), label, resizes && gripOf("end"));
    bar.style.setProperty("--lane", String(lane));
    place(bar, incident, start, end);
    if (trial || !incident.move) return bar;
    type Drag = D3DragEvent<HTMLElement, unknown, unknown>;
    let grip: Grip = "whole", origin = 0, width = 1, to: [number, number] | undefined;
    select<HTMLElement, unknown>(bar).call(drag<HTMLElement, unknown>().clickDistance(3)
      .on("start", (e: Drag) => {
        grip = (((e.sourceEvent as Event).target as HTMLElement).dataset["grip"] ?? "whole") as Grip;
        [origin, width, to] = [e.x, element.clientWidth, undefined];
      })
      .on("drag", (e: Drag) => {
        if (!to && Math.abs(e.x - origin) <= 3) return;
        const scale = axis.peek(), held = grip === "end" ? end : start, by = scale.time(scale.share(held) + (e.x - origin) / width) - held;
        to = dragged(start, end, grip, by, scale.share(shortest) * width >= 4 ? shortest : keyStep, scale.end);
        place(bar, incident, ...to);
        setText(label, Say.period(...to));
      })
      .on("end", () => to && void move(incident, ...to)));
    return bar;
  }

  key.subscribe(render);
  axis.subscribe(render);
  selection.subscribe(mark);
  return element;
}
