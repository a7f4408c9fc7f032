// While a teacher with an open room browses lessons, lists and runs, shows the room's code as a link back to it, in a bar
// that stays in view.

import { h } from "../../base/dom/dom";
import { codeInGroups } from "../../assembly/room/code";
import * as Say from "../../base/words/faces";

export function showClassCode(): void {
  let code: string | null = null;
  try {
    code = sessionStorage.getItem("ql-class");
  } catch {
    // Without storage, the code is shown only in the room.
  }
  const end = document.querySelector(".ql-site-end"), bar = end?.parentElement;
  if (!code || !bar) return;
  bar.classList.add("with-room");
  end.before(h("a", { class: "ql-b", href: `/room/${code}` }, Say.room(codeInGroups(code))));
  // Set here rather than in a style sheet, which every reader would download.
  bar.style.cssText = "position:sticky;top:0;z-index:9;background:var(--ql-paper)";
  document.documentElement.style.scrollPaddingTop = "60px";
  document.querySelector(":target")?.scrollIntoView();
}
