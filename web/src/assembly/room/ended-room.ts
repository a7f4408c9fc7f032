// A student's view of an ended room: a link to the lesson, a replay of the run and a list of their own actions. Visitors
// who arrive after the end see the same, without the list.

import { fill, h, setAttr } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { moment } from "../../model/engine/time";
import * as Say from "../../base/words/ended-room";
import { Words } from "../../base/words/ended-room";
import type { Face, Places, RunPlaces } from "./places";
import { saveSession } from "./leaving";
import type { Deed, Room } from "../../clients/room-client/model";
import { roomSign } from "./signs";
import { next } from "./status";

/** Fetches a lesson's title from its page. Returns "" if the page is not found. */
async function fetchLessonTitle(lesson: string): Promise<string> {
  const response = await fetch(`/lessons/${lesson}`);
  return response.ok ? (new DOMParser().parseFromString(await response.text(), "text/html").querySelector("h1")?.textContent ?? "") : "";
}

export class EndedRoom implements Face {
  readonly #head = h("section", { class: "ql-outside", role: "alert" });
  readonly #lesson = h("p", { hidden: true });
  readonly #actions = h("section", { class: "ql-p", hidden: true });
  readonly #element = h("aside", { class: "ql-class ql-over-room", "aria-label": Words.yours });
  #renderedKey = "";
  #linkedLesson = "";
  #logStored = false;

  constructor(private readonly room: Room, places: Places | RunPlaces, private readonly lab: HTMLElement) {
    const button = (label: string, sign: Element, go: () => void): HTMLElement => h("button", { type: "button", class: "ql-b", click: go }, sign, label);
    this.#element.append(
      this.#actions,
      h("section", { class: "ql-p" },
        h("h2", { class: "ql-h" }, Words.keepIt),
        h("div", { class: "ql-ctl" }, button(Words.copyLink, icon("link"), () => room.link()), button(Words.saveSession, icon("text"), () => saveSession(room))),
        h("p", { class: "small dim" }, Words.keepHelp)),
      h("section", { class: "ql-p ql-next" }, next()),
    );
    // Any other page than the room's own says itself that the room has ended.
    if ("is" in places) places.main.prepend(this.#head);
    places.annex.put(this.#element);
  }

  update(): void {
    const { room, lab } = this, { line, length, lesson } = room;
    // Without a log there is no run to show.
    lab.hidden = length === 0;
    const key = `${length > 0} ${room.acted.length > 0} ${line.say ?? ""}`;
    if (key !== this.#renderedKey) fill(this.#head, h("h2", {}, Words.ended), length ? this.#lesson : null, h("p", {}, length ? [line.say, Words.endedText, room.acted.length ? Words.marked : ""].join(" ").trim() : (line.say ?? "")), length ? null : next());
    this.#renderedKey = key;
    if (!length) return;
    if (!this.#logStored && room.view) {
      this.#logStored = true;
      room.keep();
    }
    if (lesson && lesson !== this.#linkedLesson) void this.#linkLesson(lesson);
    this.#renderActions();
  }

  async #linkLesson(lesson: string): Promise<void> {
    this.#linkedLesson = lesson;
    const title = await fetchLessonTitle(lesson).catch(() => "");
    if (lesson !== this.room.lesson) return;
    this.#lesson.hidden = false;
    fill(this.#lesson, h("a", { class: "ql-b main", href: `/lessons/${lesson}` }, icon("text"), title ? Say.toLesson(title) : Words.theLesson));
  }

  /** Lists the user's actions, each linked to its time in the run, and the other branches in which they acted. */
  #renderActions(): void {
    const { room } = this, { me, acted, clock, parts } = room, deeds = room.deeds.filter((d) => me > 0 && d.p === me && !d.refused), key = JSON.stringify([deeds.map((d) => [d.n, d.at.t]), acted, clock.branch]);
    if (key === this.#actions.dataset["key"]) return;
    setAttr(this.#actions, "data-key", key);
    this.#actions.hidden = !deeds.length && !acted.length;
    const branches = [...new Set([clock.branch, ...acted])].sort((a, b) => a - b), titles = new Map(parts.map((p) => [p.branch, p.title]));
    fill(
      this.#actions,
      h("h2", { class: "ql-h" }, h("span", {}, Words.whatYouDid), h("small", {}, deeds.length ? String(deeds.length) : Words.nothingHere)),
      branches.length > 1 ? h("div", { class: "ql-seg", role: "group", "aria-label": Words.branches }, ...branches.map((b) =>
        h("button", { type: "button", class: "ql-b", "aria-pressed": String(b === clock.branch), click: () => room.visit(b) }, titles.get(b) ?? Say.branch(b)))) : null,
      h("ol", { class: "ql-did" }, ...deeds.map((d) => this.#actionRow(d))),
    );
  }

  #actionRow({ line, at }: Deed): HTMLElement {
    return h("li", {}, h("button", { type: "button", class: "ql-b quiet", click: () => this.room.seeAt(at.t) }, roomSign("eye"), h("span", { class: "num dim" }, moment(at.t)), h("span", {}, line)));
  }

  close(): void {
    this.lab.hidden = false;
    for (const e of [this.#head, this.#element]) e.remove();
  }
}
