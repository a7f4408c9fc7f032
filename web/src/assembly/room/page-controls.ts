// Gives an ordinary page the controls of the room that is attached to it, and the headline of a class plan's run.

import { h, setText } from "../../base/dom/dom";
import { Controls, controlStyles } from "./controls";
import type { Core } from "./core";
import { EndedRoom } from "./ended-room";
import { LessonPanels } from "./lesson-panels";
import type { Pass } from "../../clients/room-client/model";
import { runPlaces } from "./run-places";

/** actions: the title row's buttons. */
export function showOnPage(room: Core, pass: Pass, lab: HTMLElement, actions: HTMLElement): void {
  const main = lab.closest("main") ?? document.body, hands = h("div", { class: "ql-page-hands" });
  const run = runPlaces(room, lab), panels = new LessonPanels(room, lab);
  const controls = new Controls(room, { main, hands, run, own: { ended: () => new EndedRoom(room, run, lab) } }, pass);
  const headline = h("p", { class: "ql-part-name", dir: "auto" });
  controlStyles.on(main);
  actions.append(hands);
  document.querySelector(".ql-heading")?.append(headline);
  const update = (): void => {
    controls.update("run");
    panels.update();
    setText(headline, room.part?.visit ? room.part.title : "");
  };
  update();
  room.watch(update);
}
