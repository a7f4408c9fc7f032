// What a teacher does with the room itself: take it to another device, save it, end it.

import { holderOf } from "../../clients/class-client/meeting";
import { fill, h, newId, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import * as Faces from "../../base/words/faces";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import { Words as Meeting } from "../../base/words/meeting";
import { codeInGroups } from "./code";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Pass, Room } from "../../clients/room-client/model";

/** Gives the browser a file to keep. */
export function save(name: string, type: string, content: BlobPart): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  h("a", { href: url, download: name }).click();
  // The browser reads it after the click.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** A text for each scenario that the room has had: in one file, since browsers ask whether a page may save several. */
export async function saveTexts(code: string, texts: readonly string[]): Promise<void> {
  const name = `quorumlab-${code}`, [first = ""] = texts;
  if (texts.length < 2) return save(`${name}.txt`, "text/plain", first);
  const { downloadZip } = await import("client-zip");
  save(`${name}.zip`, "application/zip", await downloadZip(texts.map((input, i) => ({ name: `${name}-${i + 1}.txt`, input }))).blob());
}

export function saveSession(room: RoomBase): void {
  void room.sessions().then((texts) => saveTexts(room.code, texts));
}

/** How long a room is kept, in words. */
export function spanOf(seconds: number): string {
  const days = Math.floor(seconds / 86_400), [n, unit] = days ? [days, "day"] : [Math.floor(seconds / 3600), "hour"];
  return new Intl.NumberFormat(document.documentElement.lang, { style: "unit", unit, unitDisplay: "long" }).format(n);
}

export class Leaving {
  readonly element = h("section", { class: "ql-p ql-leaving", "aria-label": Words.thisRoom });
  readonly #moved = h("small", { role: "status" }, Words.anotherDeviceHelp);
  /** To turn back to what the lesson had before. */
  readonly #parts = h("div", { class: "ql-seg", role: "group", "aria-label": Words.parts });
  readonly #earlier = h("details", {}, h("summary", { class: "small" }, Words.parts), this.#parts);
  /** The ways to another run, and the ways to save this one. The drawer has them on other tabs. */
  readonly runs = h("section", { class: "ql-leaving ql-runs" }, h("p", { class: "small dim" }, h("a", { href: "/play" }, Words.goOn), " ", Words.goOnHelp), this.#earlier);
  readonly saves = h("section", { class: "ql-p ql-leaving" });
  #was = "";
  #had = "";

  constructor(private readonly room: RoomBase, run: Room | undefined, pass: Pass | undefined) {
    const row = (label: string, sign: Element, help: string, go: () => void): HTMLElement =>
      h("li", {}, h("button", { type: "button", class: "ql-b", click: go }, sign, label), h("small", {}, help));
    this.saves.append(
      h("ul", {},
        run && row(Words.saveMoment, icon("branch"), Words.momentHelp, () => void run.moment().then((text) => save(`quorumlab-${room.code}-moment.txt`, "text/plain", text))),
        row(Words.saveSession, icon("text"), Words.saveHelp, () => saveSession(room))),
      room.classId ? "" : h("p", { class: "small dim" }, Faces.keptFor(spanOf(room.keeps))),
    );
    const inMeeting = room.classId !== undefined;
    // A meeting's pass has the class's key in it, so it goes into no file. Only that key gets a one-time code.
    this.element.hidden = inMeeting && holderOf(pass)?.role !== "teacher";
    if (inMeeting) setText(this.#moved, Meeting.otherComputerHelp);
    this.element.append(
      h("h2", { class: "ql-h" }, inMeeting ? Meeting.thisMeeting : Words.thisRoom),
      h("ul", {},
        h("li", {}, h("button", { type: "button", class: "ql-b", click: () => room.move() }, icon("send"), inMeeting ? Meeting.otherComputer : Words.anotherDevice), this.#moved),
        pass && !inMeeting ? row(Words.recovery, icon("disk"), Words.recoveryHelp, () => save(`quorumlab-${pass.code}.json`, "application/json", JSON.stringify(pass))) : null),
    );
  }

  #turns(): void {
    const { room } = this, parts = room.parts.filter((p, i, all) => p.shown || !p.visit || !all.slice(i + 1).some(({ visit }) => visit === p.visit)), key = JSON.stringify(parts);
    if (key === this.#had) return;
    this.#had = key;
    this.#earlier.hidden = parts.length < 2;
    fill(this.#parts, ...parts.map(({ branch, title, shown }, i) =>
      h("button", { type: "button", class: "ql-b", "aria-pressed": String(shown), click: () => void (shown || room.show(branch)) }, `${i + 1} ${title}`)));
  }

  update(): void {
    this.#turns();
    const { moved } = this.room;
    if (!moved || moved.p !== this.room.me || moved.code === this.#was) return;
    this.#was = moved.code;
    fill(this.#moved, ...movedTo(moved));
  }
}

/** A code for another device, and what to do with it. */
export function movedTo({ code, until }: NonNullable<RoomBase["moved"]>): (Element | string)[] {
  const time = new Intl.DateTimeFormat(document.documentElement.lang, { timeStyle: "short" }).format(until);
  return [h("b", { class: "ql-typed" }, codeInGroups(code)), " ", Say.typeThere(time)];
}

/** Ends a room, once it is certain that this is meant. */
export function ending(room: { readonly code: string; readonly keeps?: number; readonly end: () => void; readonly save: () => void }): HTMLElement {
  const id = newId(), heading = h("h2", { class: "ql-h" }), { keeps, end, save } = room;
  return h("div", { class: "ql-ends" },
    h("button", { type: "button", class: "ql-b danger", popovertarget: id }, Words.end),
    h("div", { id, popover: true, class: "ql-menu ql-over", beforetoggle: () => setText(heading, Say.endRoom(codeInGroups(room.code))) },
      heading,
      h("p", {}, Words.endText, keeps ? ` ${Faces.keptFor(spanOf(keeps))}` : ""),
      h("div", { class: "ql-ctl" },
        h("button", { type: "button", class: "ql-b danger", click: end }, Words.endIt),
        h("button", { type: "button", class: "ql-b", click: save }, icon("text"), Faces.Words.saveSession))));
}
