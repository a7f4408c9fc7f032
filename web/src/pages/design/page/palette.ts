// The palette: a search field, and entries that are pressed or dragged onto the diagram.

import { h, setText } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-page";
import type { Point } from "../description";
import { roleIcon } from "../diagram/icons";
import { part } from "../dom";
import { search } from "./search";

/** How far the pointer moves before a press becomes a drag, in px. */
const dragDistance = 6;

const entries = (): HTMLElement[] => [...part("palette").querySelectorAll<HTMLElement>("[data-gesture]")];
const matching = (): HTMLElement[] => entries().filter((entry) => !entry.hidden);

/** This needs no engine, so it runs before that has loaded. */
export function drawPalette(): void {
  for (const entry of entries()) entry.querySelector("i")?.replaceChildren(roleIcon(entry.dataset["kind"] === "job" ? "job" : (entry.dataset["role"] ?? ""), entry.dataset["kind"]));
}

/** Shows what a query finds, and reports whether that is any entry. If it is none, they are all shown. */
function filter(query: string): boolean {
  const [summary, ...paragraphs] = part("no-part").querySelectorAll("p");
  const all = entries().map((element) => ({ element, kind: element.dataset["kind"] ?? "", text: `${element.textContent} ${element.dataset["kind"]} ${element.dataset["also"]}` }));
  const notes = paragraphs.map((element) => ({ element, nearest: element.dataset["nearest"] ?? "", terms: element.dataset["terms"]?.split(",") ?? [] }));
  const found = search(query, all, notes), any = found.entries.length > 0;
  for (const entry of all) entry.element.hidden = any && !found.entries.includes(entry);
  for (const note of notes) note.element.hidden = !found.notes.includes(note);
  if (summary) setText(summary, any || found.notes.length > 0 ? "" : Words.noPart);
  return any;
}

/** Follows a press. If it becomes a drag, it calls dropped with the point on the diagram, or with undefined if it ends elsewhere. */
function follow(entry: HTMLElement, down: PointerEvent, dropped: (at: Point | undefined) => void): void {
  const ghost = h("div", { class: "ql-design-ghost", "aria-hidden": "true" }, ...entry.cloneNode(true).childNodes), done = new AbortController(), options = { signal: done.signal };
  let canceled = false;
  const onDiagram = (e: PointerEvent): boolean => !canceled && part("diagram").contains(document.elementFromPoint(e.clientX, e.clientY));
  const end = (e: PointerEvent): void => {
    done.abort();
    if (ghost.isConnected) dropped(e.type === "pointerup" && onDiagram(e) ? { x: e.clientX, y: e.clientY } : undefined);
    ghost.remove();
  };
  entry.setPointerCapture(down.pointerId);
  entry.addEventListener("pointermove", (e) => {
    if (!ghost.isConnected && Math.hypot(e.clientX - down.clientX, e.clientY - down.clientY) < dragDistance) return;
    if (!ghost.isConnected) document.body.append(ghost);
    ghost.classList.toggle("over", onDiagram(e));
    ghost.style.transform = `translate(${e.clientX}px, ${e.clientY}px) translate(-50%, -50%)`;
  }, options);
  entry.addEventListener("pointerup", end, options);
  entry.addEventListener("pointercancel", end, options);
  addEventListener("keydown", (e) => e.key === "Escape" && (canceled = ghost.hidden = true), options);
}

export function mountPalette(add: (gesture: string, at?: Point) => void): void {
  const field = part("find") as HTMLInputElement;
  const choose = (entry: HTMLElement, at?: Point): void => {
    filter((field.value = ""));
    add(entry.dataset["gesture"] ?? "", at);
  };
  field.addEventListener("input", () => filter(field.value));
  part("palette").addEventListener("keydown", (e) => {
    const stops = [field, ...matching()], step = e.key === "ArrowDown" ? 1 : e.key === "ArrowUp" ? -1 : 0, best = stops[1];
    if (step) stops[stops.indexOf(e.target as HTMLElement) + step]?.focus();
    else if (e.key === "Enter" && e.target === field && field.value.trim() && best && filter(field.value)) choose(best);
    else return;
    e.preventDefault();
  });
  for (const entry of entries()) {
    let dragged = false;
    entry.addEventListener("pointerdown", (e) => {
      dragged = false;
      if (e.button !== 0) return;
      follow(entry, e, (at) => {
        dragged = true;
        if (at) choose(entry, at);
      });
    });
    // A drag ends in a click too. A click by keyboard has no detail.
    entry.addEventListener("click", (e) => (!dragged || !e.detail) && choose(entry));
  }
}
