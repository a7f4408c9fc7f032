// The room's own page, /room/CODE. It shows the projector view, and any run that no other page shows.

import { h } from "../../base/dom/dom";
import * as Say from "../../base/words/faces";
import { Avatars } from "./avatars";
import type { PlanRoom } from "./class-plan";
import { codeInGroups } from "./code";
import { Controls } from "./controls";
import type { Line, Pass, Room } from "../../clients/room-client/model";
import { EndedRoom } from "./ended-room";
import { saveSession } from "./leaving";
import { LessonPanels } from "./lesson-panels";
import type { PagePlaces, Places } from "./places";
import { runPlaces } from "./run-places";
import { Screen } from "./screen";
import { Outside, Status } from "./status";
import { rowStyles } from "./title-row";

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
export function show(room: Room & PlanRoom, page: Page, pass?: Pass): () => void {
  const { main, lab, hands, is } = page, run = runPlaces(room, lab), { annex } = run, readings = new LessonPanels(room, lab);
  const own = (places: PagePlaces): Places => ({ ...places, is, annex, invitation: document.importNode(page.invitation?.content ?? document.createDocumentFragment(), true) });
  const controls = new Controls(room, {
    main, hands, run, projects: page.screen,
    own: { projected: (places) => new Screen(room, own(places), lab), ended: (places) => new EndedRoom(room, own(places), lab) },
  }, pass);
  const heading = h("h1", { class: "ql-vh" }), status = new Status(room), notice = new Outside(room, () => saveSession(room));
  const avatars = new Avatars(room, () => location.assign("/room"));
  main.prepend(heading, notice.element);
  is.append(status.element);
  hands.append(avatars.element);
  rowStyles.on(hands);
  let out = false;
  const draw = (): void => {
    name(room, page, heading);
    const { line } = room;
    if (outside(line) && !out) shut(lab);
    out = outside(line);
    document.body.classList.toggle("ended", line.is === "ended");
    controls.update("run");
    main.dataset["role"] = controls.role ?? "";
    // A visitor has a longer notice of the end.
    if (controls.role === "visitor") notice.element.remove();
    for (const part of [status, notice, avatars, readings]) part.update();
  };
  draw();
  return room.watch(draw);
}
