// The chapters: a time slider on which each chapter has the same width. Within a chapter, distance is playing time, so the moments that
// play slowly are also the easiest to scrub to. Positions are SVG percentages, because a prerendered figure can't have inline styles.

import { fill, h, setAttr, setText } from "../dom/dom";
import { icon, type IconName } from "../draw/index";
import { make } from "../draw/svg";
import type { Chapter } from "../engine/story";
import { moment, span } from "../engine/time";
import { button } from "../figure/play-buttons";
import { speedText } from "../figure/speed";
import type { Hands, Part, View } from "../figure/view";
import { hms } from "../words/numbers";
import { Words as Player } from "../words/player";
import * as Say from "../words/story";
import { Words } from "../words/story";
import { chapterAt, type PacedStory } from "./paced";
import { playingTime, timeAfter, type Stretch } from "./pacing";

const verbIcons: Readonly<Record<string, IconName>> = {
  crash: "crash", restart: "restart", resume: "restart", pause: "freeze", cut: "cut", partition: "cut", isolate: "cut", heal: "heal", slow: "slow", skew: "skew", lose: "disk", drop: "drop",
};

/** Stands in until the story has arrived, and where there is none. */
const untitled: readonly Chapter[] = [{ event: 0, t: 0, title: "" }];

/** A shorter wait is skipped without a label, in µs. */
const labeledWait = 1_000_000;

const percent = (fraction: number): string => `${(100 * fraction).toFixed(2)}%`;

export class Chapters implements Part {
  readonly element = h("div", { class: "chapters", role: "group", "aria-label": Words.chapters });
  /** The buttons and the clock start inside element. A layout may move them. */
  readonly previous = button(Words.previousChapter, { class: "ql-b quiet turn", click: () => this.#turn(-1) }, icon("right"));
  readonly next = button(Words.nextChapter, { class: "ql-b quiet turn", click: () => this.#turn(1) }, icon("right"));
  readonly clock = h("div", { class: "chapter-clock num" });
  readonly #slider = h("div", { class: "track", role: "slider", tabindex: 0, "aria-label": Player.time, "aria-valuemin": 0 });
  readonly #names = h("ol");
  readonly #marks = make("g", "");
  readonly #played = make("rect", "played", { y: 15, height: 5 });
  readonly #current = make("rect", "current", { y: 15, height: 5 });
  readonly #head = make("line", "playhead", { y1: 10, y2: 25 });
  /** The clock shows the first two of these, or the last two where the chapters' names don't fit. */
  readonly #time = h("b", { class: "clock" });
  readonly #pace = h("small");
  readonly #title = h("b", { class: "brief" });
  readonly #progress = h("small", { class: "brief" });
  #view: View | undefined;
  #chapters = untitled;
  /** Each chapter's stretches. */
  #scales: (readonly Stretch[])[] = [];
  #story: PacedStory | undefined;
  #namesKey = "";
  #marksKey = "";

  constructor(private readonly hands: Pick<Hands, "seek" | "show" | "step" | "back">) {
    const svg = make("svg", "", { width: "100%", height: 26, "aria-hidden": "true" }), slider = this.#slider;
    svg.append(make("rect", "", { y: 15, height: 5, width: "100%" }), this.#played, this.#current, this.#marks, this.#head);
    slider.append(svg);
    this.previous.classList.add("previous");
    this.clock.append(this.#time, this.#pace, this.#title, this.#progress);
    this.element.append(this.previous, h("div", { class: "strip" }, slider, this.#names), this.next, this.clock);
    const scrub = (e: PointerEvent): void => {
      const { left, width } = slider.getBoundingClientRect();
      if (slider.hasPointerCapture(e.pointerId)) hands.seek(this.#timeAt((e.clientX - left) / width));
    };
    slider.addEventListener("pointerdown", (e) => {
      if (e.button === 0) slider.setPointerCapture(e.pointerId);
      scrub(e);
    });
    slider.addEventListener("pointermove", scrub);
    const keys: Readonly<Record<string, () => void>> = {
      Home: () => hands.show(0), End: () => hands.seek(this.#timeAt(1)), PageUp: () => this.#turn(1), PageDown: () => this.#turn(-1), ArrowUp: () => hands.step(), ArrowDown: () => hands.back(),
    };
    slider.addEventListener("keydown", (e) => {
      const press = keys[e.key];
      if (!press || e.altKey || e.ctrlKey || e.metaKey) return;
      e.preventDefault();
      press();
    });
  }

  update(view: View): void {
    const { story, k, t, speed } = (this.#view = view), chapters = (this.#chapters = story?.chapters.length ? story.chapters : untitled);
    const end = story?.stretches.at(-1)?.to ?? Math.max(view.wanted, t, chapters.at(-1)?.t ?? 0, 1), at = chapterAt(chapters, k), title = chapters[at]?.title ?? "";
    this.#scales = chapters.map((c, chapter) => {
      const to = chapters[chapter + 1]?.t ?? end;
      return story?.stretches.length ? story.stretches.filter((s) => s.chapter === chapter) : to > c.t ? [{ chapter, from: c.t, to, ms: 1, wait: false }] : [];
    });
    if (story !== this.#story) this.#marksKey = "";
    this.#story = story;
    this.#drawNames(k, at);
    this.#drawMarks(t, end);
    const start = at / chapters.length, x = Math.min((at + 1) / chapters.length, Math.max(start, this.#place(t)));
    setAttr(this.#played, "width", percent(start));
    setAttr(this.#current, "x", percent(start));
    setAttr(this.#current, "width", percent(x - start));
    for (const name of ["x1", "x2"]) setAttr(this.#head, name, percent(x));
    setAttr(this.#slider, "aria-valuemax", String(Math.max(end, t) / 1000));
    setAttr(this.#slider, "aria-valuenow", String(Math.round(t) / 1000));
    setAttr(this.#slider, "aria-valuetext", title ? `${moment(t)}, ${title}` : moment(t));
    setAttr(this.previous, "aria-disabled", k <= view.session.first ? "true" : undefined);
    setAttr(this.next, "aria-disabled", at === chapters.length - 1 && t >= end ? "true" : undefined);
    const wait = view.playing && view.auto ? story?.stretches.find((s) => s.wait && s.from <= t && t < s.to && s.to - s.from >= labeledWait) : undefined;
    const skipping = wait && Say.skips(hms(wait.to - wait.from)), pace = speed < 0.67 ? Say.slowed(speedText(speed)) : speedText(Math.max(1, speed));
    setText(this.#time, moment(t));
    setText(this.#pace, skipping ?? (view.ending ? Words.endOfRun : view.playing ? pace : ""));
    setText(this.#title, title);
    setText(this.#progress, skipping ?? (title ? `${Say.nthOf(at + 1, chapters.length)} · ${moment(t)}` : moment(t)));
  }

  #drawNames(k: number, at: number): void {
    const names = this.#chapters.map((c, i) => {
      const wait = this.#scales[i]?.reduce((sum, s) => (s.wait ? sum + s.to - s.from : sum), 0) ?? 0, harm = c.harm && c.harm.event <= k ? c.harm.text : "";
      return { harm, title: harm ? `${c.title}: ${harm}` : c.title, sign: verbIcons[c.icon ?? ""], when: wait < labeledWait ? span(c.t) : `${span(c.t)}, ${Say.skips(hms(wait))}` };
    }).filter((n) => n.title);
    const key = JSON.stringify([names, at]), list = this.#names;
    if (key === this.#namesKey) return;
    this.#namesKey = key;
    // The buttons are reused, so that one keeps the focus after it is pressed.
    while (list.children.length > names.length) list.lastElementChild?.remove();
    names.forEach(({ harm, title, sign, when }, i) => {
      const b = (list.children[i] ?? list.appendChild(h("li", {}, h("button", { type: "button", click: () => this.#go(i) })))).firstElementChild;
      if (!b) return;
      setAttr(b, "class", harm ? "harmed" : i <= at ? "begun" : undefined);
      setAttr(b, "aria-current", i === at ? "step" : undefined);
      setAttr(b, "title", title);
      fill(b, h("span", {}, sign && icon(sign), title), h("small", {}, when));
    });
  }

  /** Draws the gaps between the chapters, and a tick for each operation that has begun. */
  #drawMarks(now: number, end: number): void {
    const ticks = (this.#story?.ticks ?? []).filter((o) => o.t <= Math.min(now, end));
    const states = ticks.map((o) => (o.lost !== undefined && o.lost <= now ? "lost" : !o.end || o.end > now ? "open" : o.failed ? "failed" : "acknowledged"));
    // An endless run's scale grows with it. Redrawing for each percent is enough.
    const key = `${states.join()} ${Math.round(100 * Math.log(end))}`;
    if (key === this.#marksKey) return;
    this.#marksKey = key;
    const gaps = this.#chapters.slice(1).map((_, i) => percent((i + 1) / this.#chapters.length)).map((x) => make("line", "gap", { x1: x, x2: x, y1: 14, y2: 21 }));
    fill(this.#marks, ...gaps, ...ticks.map((o, i) => {
      const x = percent(this.#place(o.t));
      if (states[i] !== "lost") return make("rect", `op-${states[i]}`, { x, y: 3, width: 3, height: 8 });
      const cross = make("svg", "op-lost", { x });
      cross.append(make("path", "", { d: "M-3 3l8 8m0-8l-8 8" }));
      return cross;
    }));
  }

  /** The position of time t, from 0 to 1. */
  #place(t: number): number {
    return this.#scales.reduce((sum, s, i) => sum + (s.length ? playingTime(s, t) / playingTime(s, Infinity) : Number(t >= (this.#chapters[i]?.t ?? 0))), 0) / this.#scales.length;
  }

  #timeAt(place: number): number {
    const count = this.#scales.length, x = Math.max(0, place * count), i = Math.min(count - 1, Math.floor(x)), scale = this.#scales[i];
    return scale?.length ? Math.round(timeAfter(scale, (x - i) * playingTime(scale, Infinity))) : (this.#chapters[i]?.t ?? 0);
  }

  /** Goes to the next chapter, or back to the start of this one and from there to the previous one. */
  #turn(by: 1 | -1): void {
    const { k = 0, t = 0 } = this.#view ?? {}, at = chapterAt(this.#chapters, k);
    this.#go(by < 0 && t > (this.#chapters[at]?.t ?? 0) ? at : Math.max(0, at + by));
  }

  /** Goes to a chapter's key event, or to the end if there is no such chapter. */
  #go(i: number): void {
    const chapter = this.#chapters[i];
    if (chapter) this.hands.show(i ? chapter.event : 0);
    else this.hands.seek(Math.max(this.#timeAt(1), this.#view?.t ?? 0));
  }
}
