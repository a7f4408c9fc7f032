// The timeline below the diagram: the playhead, what became of the requests, and the incidents.

import { computed, effect, signal, type ReadonlySignal } from "@preact/signals-core";
import { drag, type D3DragEvent } from "d3-drag";
import { select } from "d3-selection";
import { fill, h, setAttr, setText } from "../../../base/dom/dom";
import { icon } from "../../../drawing/draw/icons";
import * as Say from "../../../base/words/design-run";
import { Words } from "../../../base/words/design-run";
import type { Playback } from "../playback";
import type { Workspace } from "../workspace";
import { addIncidentOf } from "./add-incident";
import { Axis, labelsOf } from "./axis";
import { chartOf, outcomes } from "./chart";
import { incidentsOf } from "./incidents";
import { shownChart, shownDescription } from "./shown";

const second = 1_000_000;
/** The least distance between the centers of two labels of the axis, in px. */
const labelRoom = 38;
const speeds = [0.1, 0.5, 1, 2, 5];
/** What has its own use for the space bar. */
const usesSpace = "input, textarea, select, button, summary, a, dialog, quorum-lab, [contenteditable], [role=button], [role=menuitem], [role=option]";

/** The time up to which there are requests or incidents, and the end of the run. */
function extentOf(workspace: Workspace): [busy: number, end: number] {
  const { design, playback } = workspace, chart = shownChart(workspace);
  // Until a trial has been described, the design's length keeps the axis still.
  const { loads = [], incidents = [], end = 0 } = shownDescription(workspace) ?? design.description.value ?? {};
  const busy = Math.max(0, ...loads.map((l) => l.end || end), ...incidents.flatMap((i) => [i.start, i.end])) || end || 10 * second;
  return [busy, Math.max(busy, end, chart?.end ?? (playback.previewed.value === undefined ? 0 : playback.previewLength.value))];
}

function controlsOf(workspace: Workspace): HTMLElement {
  const { playback } = workspace, play = h("button", { type: "button", class: "ql-b main", id: "design-play", click: () => playback.toggle() });
  const speed = h("select", { class: "ql-in", "aria-label": Words.speed, change: () => playback.setSpeed(Number(speed.value)) });
  effect(() => fill(play, icon(playback.playing.value ? "pause" : "play"), h("span", {}, playback.playing.value ? Words.pause : Words.play)));
  effect(() => {
    const now = Number(playback.speed.value.toPrecision(2));
    fill(speed, ...[...new Set([...speeds, now])].sort((a, b) => a - b).map((s) => h("option", { value: s, selected: s === now }, Say.times(s))));
  });
  return h("div", { class: "controls" }, play, speed, addIncidentOf(workspace), h("ul", { class: "legend" }, ...outcomes.map((name) => h("li", { class: name }, Words[name]))));
}

/** The axis's labels and the playhead, which is a slider. */
function rulerOf(playback: Playback, axis: ReadonlySignal<Axis>): HTMLElement[] {
  const ticks = h("div", { "aria-hidden": "true" }), time = h("b"), head = h("div", { class: "head" }, time), future = h("div");
  const ruler = h("div", { class: "ruler", id: "design-playhead", role: "slider", tabindex: 0, "aria-label": Words.playhead, "aria-valuemin": 0 }, ticks);
  const label = computed(() => Say.seconds(playback.t.value));
  const width = signal(0), labels = computed(() => labelsOf(axis.value, width.value, labelRoom));
  new ResizeObserver(() => (width.value = ruler.clientWidth)).observe(ruler);
  // The playhead's time takes the place of a label that it would touch.
  const covered = computed(() => labels.value.map(([, x]) => Number(Math.abs(x - axis.value.share(playback.t.value) * width.value) < labelRoom)).join(""));
  effect(() => {
    setAttr(ruler, "aria-valuemax", (axis.value.end / second).toFixed(1));
    fill(ticks, ...labels.value.filter((_, i) => covered.value[i] === "0").map(([t, x]) => {
      const tick = h("span", {}, Say.tick(t));
      tick.style.left = `${x}px`;
      return tick;
    }));
  });
  effect(() => void (head.style.transform = future.style.transform = `translateX(${axis.value.share(playback.t.value) * 100}%)`));
  effect(() => {
    setText(time, label.value);
    setAttr(ruler, "aria-valuetext", label.value);
    setAttr(ruler, "aria-valuenow", (Math.min(playback.t.peek(), axis.value.end) / second).toFixed(1));
  });
  const seek = ({ x }: D3DragEvent<HTMLElement, unknown, unknown>): void => playback.seek(Math.round(axis.peek().time(x / ruler.clientWidth) / 10_000) * 10_000);
  for (const handle of [ruler, head]) select<HTMLElement, unknown>(handle).call(drag<HTMLElement, unknown>().container(ruler).on("start.focus", () => ruler.focus()).on("start", seek).on("drag", seek));
  ruler.addEventListener("keydown", (e) => {
    const step = e.shiftKey ? second / 10 : second / 2, { end } = axis.peek();
    const by = { ArrowLeft: -step, ArrowDown: -step, ArrowRight: step, ArrowUp: step, PageDown: -5 * second, PageUp: 5 * second, Home: -Infinity, End: Infinity }[e.key];
    if (by === undefined) return;
    e.preventDefault();
    e.stopPropagation();
    playback.seek(Math.max(0, Math.min(end, playback.t.peek() + by)));
  });
  return [h("div", { class: "future" }, future), ruler, head];
}

export function mountTimeline(root: HTMLElement, workspace: Workspace): void {
  const { playback } = workspace, extent = computed(() => extentOf(workspace));
  // Numbers, so that the axis changes only when they do.
  const busy = computed(() => extent.value[0]), end = computed(() => extent.value[1]), axis = computed(() => new Axis(busy.value, end.value));
  const drain = h("div", { class: "drain", title: Words.drain + Words.audit }, h("span", {}, Words.drain), h("span", {}, Words.audit)), noun = h("b");
  effect(() => {
    const from = axis.value.share(busy.value);
    drain.hidden = !shownDescription(workspace)?.audited || from > 0.95;
    drain.style.left = `${from * 100}%`;
  });
  effect(() => setText(noun, Say.plural(shownChart(workspace)?.noun || Words.request)));
  fill(root, controlsOf(workspace),
    h("div", { class: "names", "aria-hidden": "true" }, h("p", {}, noun, Words.whenSent), h("p", {}, h("b", {}, Words.incidents))),
    h("div", { class: "tracks" }, chartOf(workspace, axis), drain, incidentsOf(workspace, axis), ...rulerOf(playback, axis)));
  addEventListener("keydown", (e) => {
    if (e.key !== " " || e.defaultPrevented || e.repeat || e.ctrlKey || e.metaKey || e.altKey || (e.target instanceof Element && e.target.closest(usesSpace))) return;
    e.preventDefault();
    playback.toggle();
  });
}
