// The timeline: an overview of the whole run that also works as a slider.

import { h, setAttr } from "../base/dom/dom";
import { placeOn } from "../base/dom/coordinates";
import { labelOf } from "../drawing/draw/index";
import type { Reign } from "../model/engine/run-items";
import type { FaultMark, Fork } from "../model/view/scene";
import { TimelineView } from "../drawing/draw/timeline";
import { named } from "../model/engine/names";
import type { RunModel } from "../model/engine/run";
import { moment } from "../model/engine/time";
import { Scale } from "../model/playback/scale";
import type { Hands, Part, View } from "../model/view/view";
import { Width } from "../base/dom/width";
import { Words } from "../base/words/player";
import * as Say from "../base/words/player";

export class Timeline implements Part {
  readonly element = h("figure", { class: "timeline", role: "none" });
  readonly #svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  readonly #slider = h("div", { class: "field", role: "slider", tabindex: 0, "aria-label": Words.timeOfRun, "aria-valuenow": 0 });
  readonly #drawing = new TimelineView(this.#svg);
  readonly #width = new Width(this.#slider, () => this.#view && this.update(this.#view));
  #view: View | undefined;
  #dragging = false;
  #run: RunModel | undefined;
  #version = -1;
  #leaderships: readonly Reign[] = [];
  #faults: readonly FaultMark[] = [];
  #commits: readonly number[] = [];

  /** byChapter: use the chapters' scale, to stand above them. */
  constructor(hands: Hands, private readonly byChapter = false) {
    this.#svg.setAttribute("aria-hidden", "true");
    this.#slider.append(this.#svg);
    this.element.append(this.#slider);
    const seek = (e: PointerEvent): void => {
      const { x, y } = placeOn(this.#svg, e), t = this.#drawing.hit(x, y);
      if (t !== undefined) hands.seek(t);
    };
    this.#slider.addEventListener("pointerdown", (e) => {
      if (e.button !== 0) return;
      // A click on a fault marker jumps to just after that event, not to the clicked time.
      const { x, y } = placeOn(this.#svg, e), fault = this.#drawing.faultAt(x, y);
      if (fault) return hands.show(fault.event);
      this.#dragging = true;
      this.#slider.setPointerCapture(e.pointerId);
      seek(e);
    });
    this.#slider.addEventListener("pointermove", (e) => this.#dragging && seek(e));
    this.#slider.addEventListener("keydown", (e) => {
      if ((e.key !== "Home" && e.key !== "End") || e.altKey || e.ctrlKey || e.metaKey || !this.#view) return;
      e.preventDefault();
      if (e.key === "Home") hands.show(0);
      else hands.seek(this.byChapter ? new Scale(this.#view).end : Math.max(this.#view.wanted, this.#view.t));
    });
    this.#slider.addEventListener("pointerup", () => (this.#dragging = false));
    this.#slider.addEventListener("pointercancel", () => (this.#dragging = false));
  }

  update(view: View): void {
    this.#view = view;
    const width = this.#width.px;
    if (!width) return;
    const { run, session } = view;
    if (this.#run !== run || this.#version !== run.version) {
      [this.#run, this.#version] = [run, run.version];
      this.#leaderships = run.reigns(session.charge);
      this.#faults = faults(view);
      this.#commits = run.answers();
    }
    // Leave a little room after the playhead. It is capped, or the scale would keep growing when the user zooms out and scrubs.
    const scale = this.byChapter ? new Scale(view) : undefined;
    const end = scale?.end ?? Math.max(view.wanted, view.t + 0.4 * Math.min(view.to - view.from, 16 * run.usualFlight), 1000);
    this.#drawing.render({
      width,
      decl: view.decl,
      reigns: this.#leaderships,
      faults: this.#faults,
      commits: this.#commits,
      forks: forks(view),
      end,
      scale,
      now: view.t,
      nobody: noLeaderLabel(view),
      window: { from: Math.max(0, view.from), to: Math.min(view.to, end) },
    });
    setAttr(this.#slider, "aria-valuemin", "0");
    setAttr(this.#slider, "aria-valuemax", String(Math.round(end / 1000)));
    setAttr(this.#slider, "aria-valuenow", String(Math.round(view.t / 1000)));
    setAttr(this.#slider, "aria-valuetext", Say.stretchOf(moment(view.t), moment(end)));
  }
}

function faults({ run, nodes }: View): FaultMark[] {
  return run.actions.map((event) => {
    const e = run.event(event), line = e?.x ?? "";
    return { t: e?.t ?? 0, event, verb: line.split(" ", 1)[0] ?? "", label: named(line, nodes) };
  });
}

function forks({ session }: View): Fork[] {
  const list: Fork[] = [], divergedAt = new Map<string, number>();
  // An ancestor branch is drawn from the point where the current branch diverged from it.
  let at = session.branches.find((b) => b.name === session.branch), t = Infinity;
  while (at?.of !== undefined) {
    const { of } = at;
    t = Math.min(t, at.t ?? 0);
    divergedAt.set(of, t);
    at = session.branches.find((b) => b.name === of);
  }
  for (const b of session.branches) {
    if (b.name === session.branch) continue;
    const known = session.remembered.get(b.name);
    const t = divergedAt.get(b.name) ?? b.t ?? 0;
    list.push({ name: b.name, t, to: known ? Math.max(known.now, t) : t, reigns: (known?.reigns ?? []).filter((r) => r.to > t), label: b.name });
  }
  return list;
}

/** The label for periods without a leader. */
function noLeaderLabel({ session, decl }: View): string | undefined {
  const [only, ...others] = session.charge;
  return only !== undefined && others.length === 0 ? Say.nobody(labelOf(decl.statuses, only)) : undefined;
}
