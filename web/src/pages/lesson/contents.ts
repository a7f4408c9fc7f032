// The contents beside the text say where one is, and the browser keeps it for the next visit.

import type { Notes } from "../page/kept";

/** How much of the window stands above the line that a section has to cross to be the one that is read. */
const line = 0.35;

export function followContents(notes: Notes): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('.toc a[href^="#"]')];
  const marks = links.flatMap((link) => {
    const target = document.getElementById(decodeURIComponent(link.hash.slice(1)));
    return target ? [{ link, target }] : [];
  });
  if (marks.length === 0) return;
  for (const link of links) link.addEventListener("click", () => link.closest<HTMLElement>("[popover]")?.hidePopover());
  let asked = 0;
  const mark = (): void => {
    asked = 0;
    const passed = marks.filter(({ target }) => target.getBoundingClientRect().top < innerHeight * line);
    const here = passed.at(-1) ?? marks[0], read = passed.at(-1)?.target.id;
    if (read !== undefined && read !== notes.get("place")) notes.set("place", read);
    for (const m of marks) {
      if (m === here) m.link.setAttribute("aria-current", "location");
      else m.link.removeAttribute("aria-current");
    }
  };
  const look = (): void => {
    asked ||= requestAnimationFrame(mark);
  };
  addEventListener("scroll", look, { passive: true });
  look(); // not at once: the page is laid out for its next picture anyway
}
