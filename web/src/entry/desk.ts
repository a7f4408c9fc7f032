// The teacher's desk at /teach.

import { adoptAssignmentKeys } from "../clients/class-client/assignment-keys";
import { Classes } from "../pages/desk/classes";
import { movedTo } from "../pages/desk/old-anchors";
import { Topics } from "../pages/desk/topics";
import { h } from "../base/dom/dom";
import { Words } from "../base/words/desk";

const topics = new Topics();
// An exported site has only the topics.
const cards = document.getElementById("desk-cards");
const classes = cards && new Classes(topics);
// A lectern comes here after its meeting, and has no class to show.
if (location.hash === "#ended") cards?.before(h("p", { class: "good", role: "status" }, Words.lecternDone));

function followAddress(): void {
  const moved = movedTo(location.hash);
  if (moved) return location.replace(moved);
  if (!classes) return;
  const roomList = document.querySelector<HTMLElement>("[data-rooms]");
  if (roomList && location.hash === "#rooms") void import("../assembly/room/rooms").then((m) => m.rooms(roomList));
  void classes.refresh(new URLSearchParams(location.hash.slice(1)).get("class") ?? undefined);
}

followAddress();
if (classes) void adoptAssignmentKeys().then((added) => added && followAddress());
addEventListener("hashchange", followAddress);
// This includes the Back button, which restores the page without running this script again.
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) followAddress();
});
