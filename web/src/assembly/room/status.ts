// How it is between this screen and the room: one sign and a few words in the bar, and where something has to be done, what.

import { fill, h, setAttr } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import * as Say from "../../base/words/faces";
import { Words } from "../../base/words/faces";
import { Words as Meeting } from "../../base/words/meeting";
import { save, spanOf } from "./leaving";
import type { Line, Room } from "../../clients/room-client/model";
import { roomSign } from "./signs";

type Tone = "good" | "busy" | "doubt" | "fault";

const tones: Readonly<Record<Line["is"], Tone>> = {
  well: "good", coming: "busy", catching: "busy", waiting: "busy", saving: "doubt", crowded: "doubt", lost: "doubt", down: "fault", elsewhere: "doubt", out: "fault", ended: "doubt", older: "doubt", closed: "fault",
};

function signOf(tone: Tone, is: Line["is"]): SVGSVGElement {
  if (tone === "good") return icon("ok");
  if (tone === "busy") return icon("restart");
  if (is === "ended") return icon("lock");
  return is === "saving" ? roomSign("saving") : icon("warn");
}

export class Status {
  readonly element = h("span", { class: "ql-status", role: "status" });
  #was = "";
  /** Since when nobody has looked: a phone in a pocket hears nothing of the room. */
  #asleep: number | undefined;

  constructor(private readonly room: Room, /** What to say when all is well. */ private readonly well: () => string = () => Words.inStep) {
    document.addEventListener("visibilitychange", this.#sleep);
  }

  readonly #sleep = (): void => {
    if (document.hidden) this.#asleep ??= Date.now();
  };

  update(): void {
    const { line, agreement, sent } = this.room, differs = line.is === "well" && agreement.is !== "same" && agreement.is !== "healed";
    const tone: Tone = differs ? (agreement.is === "apart" ? "fault" : "busy") : tones[line.is], waiting = sent.filter((s) => s.is === "waits").length;
    let says = line.is === "well" ? this.well() : lineOf(line);
    if (line.is === "well" && !document.hidden) this.#asleep = undefined;
    else if (this.#asleep && tone === "busy") says = Say.asleepSince(new Intl.DateTimeFormat(document.documentElement.lang, { timeStyle: "short" }).format(this.#asleep));
    if (line.is === "catching" && waiting) says = Say.catchingUp(waiting);
    if (differs) says = agreement.is === "apart" ? Words.apart : Words.differs;
    const key = `${tone} ${says}`;
    if (key === this.#was) return;
    this.#was = key;
    setAttr(this.element, "class", `ql-status ${tone}${line.is === "lost" ? " offline" : ""}`);
    fill(this.element, signOf(tone, line.is), h("span", {}, says));
  }
}

/** What stands over the room when one is not in it any more, or not here, or when its server is not well. */
export class Outside {
  readonly element = h("section", { class: "ql-outside", hidden: true, role: "alert" });
  #was = "";

  constructor(private readonly room: Room, private readonly save: () => void) {}

  update(): void {
    const { line, agreement } = this.room, apart = line.is === "well" && agreement.is === "apart", told = apart ? this.#apart() : this.#told(line);
    this.element.hidden = !told;
    const key = `${line.is} ${apart} ${line.say ?? ""} ${this.room.people[this.room.me - 1]?.may.teach ?? false}`;
    if (key === this.#was) return;
    this.#was = key;
    fill(this.element, ...(told ?? []));
  }

  /** Through the door, as somebody new. */
  #again(): void {
    this.room.leave();
    location.reload();
  }

  #apart(): Element[] {
    const { room } = this, report = (): void => void room.report().then((text) => save(`quorumlab-${room.code}-report.txt`, "text/plain", text));
    return told(Words.apartHeading, Words.apartText, button(Words.saveReport, report));
  }

  #told({ is, say }: Line): (Element | null)[] | undefined {
    // Only a projector stays on the page of a meeting that has ended.
    if (is === "ended" && this.room.classId) return [h("h2", {}, Meeting.ended)];
    switch (is) {
      // The room goes on: it is said in a line what its server says.
      case "crowded": return say ? [h("p", {}, say), this.room.classId ? null : button(Words.openNext, () => this.room.copy())] : undefined;
      case "down": return say ? [h("p", {}, say)] : undefined;
      // The next room of the same class is one code away.
      case "ended": return [...(this.room.length ? told(Words.endedHeading, `${say ?? Words.endedText} ${Say.keptFor(spanOf(this.room.keeps))}`, button(Words.saveSession, this.save)) : told(Words.endedHeading, say ?? "")), next()];
      case "older": return told(Words.olderHeading, Words.olderText, ...(this.room.people[this.room.me - 1]?.may.teach ? [button(Words.openCopy, () => this.room.copy(), true)] : []), button(Words.saveSession, this.save));
      case "out": return [...told(Words.outHeading, say ?? Words.outText), next()];
      case "elsewhere": return told(Words.elsewhereHeading, Words.elsewhereText, button(Words.useHere, () => this.room.resume(), true));
      case "closed": return [...told(Words.closedHeading, say ?? "", button(Words.connectNow, () => this.room.resume()), button(Words.joinAgain, () => this.#again())), next()];
      default: return undefined;
    }
  }
}

function told(heading: string, text: string, ...doings: HTMLElement[]): Element[] {
  return [h("h2", {}, heading), h("p", {}, text), h("div", { class: "ql-ctl" }, ...doings)];
}

function button(label: string, go: () => void, main = false): HTMLElement {
  return h("button", { type: "button", class: main ? "ql-b main" : "ql-b", click: go }, label);
}

/** The next room of the same class is one code away. */
export function next(): HTMLElement {
  const code = h("input", { class: "ql-in ql-typed", name: "code", required: true, maxlength: 20, autocomplete: "off", autocapitalize: "characters", spellcheck: "false" });
  // It may be for another device, and then belongs in no address that a server gets.
  const go = (e: Event): void => {
    e.preventDefault();
    location.assign(`/room#${encodeURIComponent(code.value)}`);
  };
  return h("form", { class: "ql-beside", submit: go }, h("label", { class: "ql-field" }, h("span", {}, Words.nextCode), code), h("button", { class: "ql-b" }, Words.goThere));
}

/** How it is with the connection, in two or three words. */
function lineOf({ is }: Line): string {
  switch (is) {
    case "well": return Words.inStep;
    case "coming": return Words.coming;
    case "catching": return Words.catching;
    case "waiting": return Words.waiting;
    case "lost": return Words.lost;
    case "saving": return Words.saving;
    case "crowded": return Words.crowded;
    case "down": return Words.down;
    case "elsewhere": return Words.elsewhere;
    case "out": return Words.out;
    case "ended": return Words.ended;
    case "older": return Words.older;
    case "closed": return Words.closedToUs;
  }
}
