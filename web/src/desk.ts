// The teacher's desk at /teach.

import { Classes } from "./desk/classes";
import { movedTo } from "./desk/old-anchors";
import { Topics } from "./desk/topics";

const topics = new Topics();
// An exported site has only the topics.
const classes = document.getElementById("desk-cards") && new Classes(topics);

function followAddress(): void {
  const moved = movedTo(location.hash);
  if (moved) return location.replace(moved);
  if (!classes) return;
  if (location.hash === "#rooms") void import("./desk/earlier").then((m) => m.showEarlier());
  void classes.refresh(new URLSearchParams(location.hash.slice(1)).get("class") ?? undefined);
}

followAddress();
addEventListener("hashchange", followAddress);
// This includes the Back button, which restores the page without running this script again.
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) followAddress();
});
