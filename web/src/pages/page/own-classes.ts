// Puts a student's classes first in the phone's menu, each time that it opens.

import { classPath, memberships } from "../../clients/class-client/keys";

let links: HTMLElement[] = [];

document.addEventListener("click", (e) => {
  if (!(e.target instanceof Element) || !e.target.closest("[popovertarget=site-menu]")) return;
  for (const link of links) link.remove();
  links = memberships("student").map(({ id, name }) =>
    Object.assign(document.createElement("a"), { href: classPath("student", id), textContent: name, className: "own-class" }));
  document.getElementById("site-menu")?.prepend(...links);
});
