// The chapters: a time slider on the scale of scale.ts. Positions are SVG percentages, because a prerendered figure can't have inline
// styles.

import type { Chapter, Verdict } from "../../base/bridge/schema";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/index";
import { make } from "../../drawing/draw/svg";
import { named } from "../../model/engine/names";
import { moment } from "../../model/engine/time";
import { button } from "../../figure/play-buttons";
import { speedText } from "../../figure/speed";
import type { Hands, Part, View } from "../../model/view/view";
import { hms } from "../../base/words/numbers";
import { Words as Player } from "../../base/words/player";
import * as Say from "../../base/words/story";
import { Words } from "../../base/words/story";
import { chapterAt, type PacedStory } from "../../model/view/paced";
import { Scale } from "../../model/playback/scale";
import { verdictIcon } from "./verdict";

const verbIcons: Readonly<Record<string, IconName>> = {
  crash: "crash", restart: "restart", resume: "restart", pause: "freeze", cut: "cut", partition: "cut", isolate: "cut", heal: "heal", slow: "slow", skew: "skew", lose: "disk", drop: "drop",
};

/** A shorter wait is skipped without a label, in µs. */
const labeledWait = 1_000_000;

const percent = (fraction: number): string => `${(100 * fraction).toFixed(2)}%`;

/** A chapter's verdict at event k, unless it is good. It shows once playback has reached the chapter, and the harm in it. */
function verdictAt({ event, verdict, harm }: Chapter, k: number, last: Verdict | undefined): Exclude<Verdict, "good"> | undefined {
  if (k < (harm?.event ?? event)) return undefined;
  // Harm that the end card calls only degraded, such as a stale read, is amber here too.
  if (harm) return verdict !== "broken" && last === "degraded" ? last : "broken";
  return verdict === "good" ? undefined : verdict;
}

export class Chapters implements Part {
  readonly element = h("div", { class: "chapters", role: "group", "aria-label": Words.chapters });
  /** The buttons and the clock start inside element. A layout may move them. */
  readonly previous = button(Words.previousChapter, { class: "ql-b quiet turn", click: () => this.#turn(-1) }, icon("right"));
  readonly next = button(Words.nextChapter, { class: "ql-b quiet turn", click: () => this.#turn(1) }, icon("right"));
  readonly clock = h("div", { class: "chapter-clock num" });
  readonly #slider = h("div", { class: "track", role: "slider", tabindex: 0, "aria-label": Player.time, "aria-valuemin": 0 });
  readonly #names = h("ol");
  readonly #marks = make("g", "");
  /** One bar for the played part of each chapter. */
  readonly #played = make("g", "");
  readonly #head = make("line", "playhead", { y1: 10, y2: 25 });
  /** The clock shows the first two of these, or the last two where the chapters' names don't fit. */
  readonly #time = h("b", { class: "clock" });
  readonly #pace = h("small");
  readonly #title = h("b", { class: "brief" });
  readonly #progress = h("small", { class: "brief" });
  #view: View | undefined;
  #scale: Scale | undefined;
  #story: PacedStory | undefined;
  #namesKey = "";
  #marksKey = "";

  /** timeline: a more detailed picture on the same scale, which goes above the slider. */
  constructor(private readonly hands: Pick<Hands, "seek" | "show" | "step" | "back">, timeline?: Element) {
    const svg = make("svg", "", { width: "100%", height: 26, "aria-hidden": "true" }), slider = this.#slider;
    svg.append(make("rect", "", { y: 15, height: 5, width: "100%" }), this.#played, this.#marks, this.#head);
    slider.append(svg);
    this.previous.classList.add("previous");
    this.clock.append(this.#time, this.#pace, this.#title, this.#progress);
    this.element.append(this.previous, h("div", { class: "strip" }, timeline, slider, this.#names), this.next, this.clock);
    const scrub = (e: PointerEvent): void => {
      const { left, width } = slider.getBoundingClientRect();
      if (slider.hasPointerCapture(e.pointerId)) hands.seek(this.#scale?.timeAt((e.clientX - left) / width) ?? 0);
    };
    slider.addEventListener("pointerdown", (e) => {
      if (e.button === 0) slider.setPointerCapture(e.pointerId);
      scrub(e);
    });
    slider.addEventListener("pointermove", scrub);
    const keys: Readonly<Record<string, () => void>> = {
      Home: () => hands.show(0), End: () => this.#go(Infinity), PageUp: () => this.#turn(1), PageDown: () => this.#turn(-1), ArrowUp: () => hands.step(), ArrowDown: () => hands.back(),
    };
    slider.addEventListener("keydown", (e) => {
      const press = keys[e.key];
      if (!press || e.altKey || e.ctrlKey || e.metaKey) return;
      e.preventDefault();
      press();
    });
  }

  update(view: View): void {
    const { story, k, t, speed, nodes } = (this.#view = view), scale = (this.#scale = new Scale(view)), { chapters, end } = scale;
    const at = chapterAt(chapters, k), title = named(chapters[at]?.title ?? "", nodes);
    if (story !== this.#story) this.#marksKey = "";
    this.#story = story;
    this.#drawNames(scale, view, at);
    this.#drawMarks(scale, t);
    const x = Math.min((at + 1) / chapters.length, Math.max(at / chapters.length, scale.place(t))), bars = this.#played;
    while (bars.children.length > at + 1) bars.lastElementChild?.remove();
    chapters.slice(0, at + 1).forEach((c, i) => {
      const bar = bars.children[i] ?? bars.appendChild(make("rect", "", { y: 15, height: 5 })), start = i / chapters.length;
      setAttr(bar, "class", `played ${verdictAt(c, k, story?.outcome?.verdict) ?? ""}`);
      setAttr(bar, "x", percent(start));
      setAttr(bar, "width", percent(Math.min(x - start, 1 / chapters.length)));
    });
    for (const name of ["x1", "x2"]) setAttr(this.#head, name, percent(x));
    setAttr(this.#slider, "aria-valuemax", String(Math.max(end, t) / 1000));
    setAttr(this.#slider, "aria-valuenow", String(Math.round(t) / 1000));
    setAttr(this.#slider, "aria-valuetext", title ? `${moment(t)}, ${title}` : moment(t));
    setAttr(this.previous, "aria-disabled", k <= view.session.first ? "true" : undefined);
    setAttr(this.next, "aria-disabled", at === chapters.length - 1 && (story?.end === undefined ? t >= end : view.ending) ? "true" : undefined);
    const wait = view.playing && view.auto ? story?.stretches.find((s) => s.wait && s.from <= t && t < s.to && s.to - s.from >= labeledWait) : undefined;
    const skipping = wait && Say.skips(hms(wait.to - wait.from)), pace = speed < 0.67 ? Say.slowed(speedText(speed)) : speedText(Math.max(1, speed));
    setText(this.#time, moment(t));
    setText(this.#pace, skipping ?? (view.ending && view.session.ahead ? Words.endOfRun : view.playing ? pace : ""));
    setText(this.#title, title);
    setText(this.#progress, skipping ?? (title ? `${Say.nthOf(at + 1, chapters.length)} · ${moment(t)}` : moment(t)));
  }

  #drawNames({ chapters, stretches }: Scale, { k, nodes }: View, at: number): void {
    const names = chapters.map((c, i) => {
      const wait = stretches[i]?.reduce((sum, s) => (s.wait ? sum + s.to - s.from : sum), 0) ?? 0, harm = c.harm && c.harm.event <= k ? c.harm.text : "";
      return { verdict: verdictAt(c, k, this.#story?.outcome?.verdict), title: named(harm ? `${c.title} (${harm})` : c.title, nodes), sign: verbIcons[c.icon ?? ""], when: wait < labeledWait ? moment(c.t) : `${moment(c.t)}, ${Say.skips(hms(wait))}` };
    }).filter((n) => n.title);
    const key = JSON.stringify([names, at]), list = this.#names;
    if (key === this.#namesKey) return;
    this.#namesKey = key;
    // The buttons are reused, so that one keeps the focus after it is pressed.
    while (list.children.length > names.length) list.lastElementChild?.remove();
    names.forEach(({ verdict, title, sign, when }, i) => {
      const b = (list.children[i] ?? list.appendChild(h("li", {}, h("button", { type: "button", click: () => this.#go(i) })))).firstElementChild;
      if (!b) return;
      setAttr(b, "class", verdict ?? (i <= at ? "begun" : undefined));
      setAttr(b, "aria-current", i === at ? "step" : undefined);
      setAttr(b, "title", title);
      const dot = h("b", { "class": "dot", "data-number": i + 1, "aria-hidden": "true" });
      fill(b, dot, h("span", {}, verdict ? verdictIcon(verdict) : sign && icon(sign), title), verdict && h("i", { class: "ql-vh" }, ` (${Words[verdict]}) `), h("small", {}, when));
    });
  }

  /** Draws the gaps between the chapters, and a tick for each operation that has begun. */
  #drawMarks(scale: Scale, now: number): void {
    const { chapters, end } = scale;
    const ticks = (this.#story?.ticks ?? []).filter((o) => o.t <= Math.min(now, end));
    const states = ticks.map((o) => (o.lost !== undefined && o.lost <= now ? "lost" : !o.end || o.end > now ? "open" : o.failed ? "failed" : "acknowledged"));
    // An endless run's scale grows with it. Redrawing for each percent is enough.
    const key = `${states.join()} ${Math.round(100 * Math.log(end))}`;
    if (key === this.#marksKey) return;
    this.#marksKey = key;
    const gaps = chapters.slice(1).map((_, i) => percent((i + 1) / chapters.length)).map((x) => make("line", "gap", { x1: x, x2: x, y1: 14, y2: 21 }));
    fill(this.#marks, ...gaps, ...ticks.map((o, i) => {
      const x = percent(scale.place(o.t));
      if (states[i] !== "lost") return make("rect", `op-${states[i]}`, { x, y: 3, width: 3, height: 8 });
      const cross = make("svg", "op-lost", { x });
      cross.append(make("path", "", { d: "M-3 3l8 8m0-8l-8 8" }));
      return cross;
    }));
  }

  /** Goes to the next chapter, or back to the start of this one and from there to the previous one. */
  #turn(by: 1 | -1): void {
    const { k = 0, t = 0 } = this.#view ?? {}, chapters = this.#scale?.chapters ?? [], at = chapterAt(chapters, k);
    this.#go(by < 0 && t > (chapters[at]?.t ?? 0) ? at : Math.max(0, at + by));
  }

  /** Goes to a chapter's key event, or to the end if there is no such chapter. */
  #go(i: number): void {
    const chapter = this.#scale?.chapters[i];
    if (chapter) this.hands.show(i ? chapter.event : 0);
    else this.hands.seek(this.#story?.end ?? this.#scale?.end ?? 0);
  }
}
