// Adds the teaching tools to a page that a room is attached to: the Teach drawer for a teacher, and what it sends for a guest.

import options from "../../styles/options.css";
import classroom from "../../styles/room-class.css";
import drawer from "../../styles/room-drawer.css";
import ended from "../../styles/room-over.css";
import seat from "../../styles/room-seat.css";
import toggle from "../../styles/switch.css";
import { h } from "../dom/dom";
import { LazyStyles } from "../dom/lazy-styles";
import { Annex } from "./annex";
import { EndedRoom } from "./ended-room";
import { Guest } from "./guest";
import { LessonPanels } from "./lesson-panels";
import type { Pass, Room } from "./model";
import { Notices } from "./notices";
import type { Face, PagePlaces } from "./places";
import { TeachDrawer } from "./teach-drawer";

const styles = new LazyStyles(options + toggle + classroom + drawer + seat + ended);

/** actions: the title row's buttons. */
export function showOnPage(room: Room, pass: Pass, lab: HTMLElement, actions: HTMLElement): void {
  const main = lab.closest("main") ?? document.body, hands = h("div", { class: "ql-page-hands" });
  const annex = new Annex(lab), notices = new Notices(room, lab), panels = new LessonPanels(room, lab);
  const places: PagePlaces = { main, hands, lab, annex, notices: notices.element };
  const faces = { teacher: () => new TeachDrawer(room, places, pass), guest: () => new Guest(room, places), ended: () => new EndedRoom(room, places, lab) };
  styles.on(main);
  main.prepend(notices.element);
  actions.insertBefore(hands, actions.querySelector(":scope > [data-opens=expert]"));
  let face: Face | undefined, shown: keyof typeof faces | undefined;
  const update = (): void => {
    const { line, may, people, me, view } = room, over = line.is === "ended";
    // A teacher keeps the drawer after the end, to save the session.
    const role = may.teach || (over && shown === "teacher") ? "teacher" : over ? "ended" : "guest";
    if (role !== shown && people[me - 1]) {
      face?.close();
      face = faces[(shown = role)]();
    }
    annex.update(view?.narrow ?? false);
    face?.update();
    panels.update();
    notices.update();
  };
  update();
  room.watch(update);
}
