// Which face a room has: the class's, a seat, or the screen for all. It changes when the teacher hands over, or takes back.

import { h } from "../dom/dom";
import * as Say from "../words/faces";
import { Annex } from "./annex";
import { codeInGroups } from "./code";
import { Class } from "./class";
import type { Line, Pass, Room } from "./model";
import { EndedRoom } from "./ended-room";
import { LessonPanels } from "./lesson-panels";
import { Notices } from "./notices";
import type { Face, Places } from "./places";
import { Screen } from "./screen";
import { Seat } from "./seat";

export interface Page {
  /** What the page has in it, the figure among it. */
  readonly main: HTMLElement;
  readonly lab: HTMLElement;
  /** Of the bar: what is said there, and what is at hand. */
  readonly is: HTMLElement;
  readonly hands: HTMLElement;
  /** Whether it is the screen for all. */
  readonly screen: boolean;
  readonly invitation: HTMLTemplateElement | null;
}

/** The page bears the room's code, which may be another by now: in its bar, and in its address. */
function name({ code }: Room, { is }: Page, heading: Element): void {
  const says = Say.room(codeInGroups(code)), [was, ...more] = location.pathname.replace("/room/", "").split("/");
  if (heading.textContent === says) return;
  heading.textContent = says;
  const shown = is.querySelector(".ql-code7");
  if (shown) shown.textContent = codeInGroups(code);
  if (was !== code) history.replaceState(history.state, "", ["/room", code, ...more].join("/"));
}

/** Whether nothing can be done in the room any more, or not here. */
const outside = ({ is }: Line): boolean => is === "ended" || is === "out" || is === "closed" || is === "elsewhere" || is === "older";

/** Closes whatever is open: it asks for something that can't be done now. */
function shut(lab: HTMLElement): void {
  for (const box of lab.shadowRoot?.querySelectorAll("[role=dialog]:not([hidden])") ?? []) box.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
  for (const box of document.querySelectorAll<HTMLElement>("[popover]")) {
    if ("hidePopover" in box) box.hidePopover();
    box.classList.remove("open");
  }
}

/** Shows a room until it is told to stop. */
export function show(room: Room, page: Page, pass?: Pass): () => void {
  const annex = new Annex(page.lab), readings = new LessonPanels(room, page.lab), notices = new Notices(room, page.lab);
  const heading = h("h1", { class: "ql-vh" });
  page.main.prepend(heading, notices.element);
  let face: Face | undefined, kind = "", out = false;
  const draw = (): void => {
    name(room, page, heading);
    const { view, me, may, line } = room, over = line.is === "ended";
    const now = page.screen || (me === 0 && !over) ? "screen" : may.teach || (kind === "class" && over) ? "class" : over ? "over" : "seat";
    if (outside(line) && !out) shut(page.lab);
    out = outside(line);
    document.body.classList.toggle("ended", over);
    if (now !== kind && (me === 0 || room.people[me - 1])) {
      face?.close();
      kind = now;
      page.main.dataset["face"] = kind;
      const invitation = document.importNode(page.invitation?.content ?? document.createDocumentFragment(), true), places: Places = { ...page, notices: notices.element, annex, invitation };
      face = kind === "screen" ? new Screen(room, places, page.lab, page.screen) : kind === "over" ? new EndedRoom(room, places, page.lab) : kind === "class" ? new Class(room, places, pass) : new Seat(room, places, page.lab);
    }
    annex.update(view?.narrow ?? false);
    face?.update();
    readings.update();
    notices.update();
  };
  draw();
  return room.watch(draw);
}
