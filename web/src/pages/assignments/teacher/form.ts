// The form that creates an assignment, and the links that take its place afterward.

import { privateLinkButtons } from "../../../assembly/class-ui/private-link";
import { assign, roster } from "../../../clients/class-client/api";
import { classPath, privatePath, remember, type Membership } from "../../../clients/class-client/keys";
import { siteAddress, type SiteAddress } from "../../../clients/class-client/site-address";
import { h, setAttr, setText } from "../../../base/dom/dom";
import type { Refusal } from "../../../clients/room-client/model";
import { openKey } from "../../../clients/room-client/nickname";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import { create, type About } from "../api";
import { offerClasses } from "./class-choice";
import { deadlineOf, defaultDeadline, inputValue, latestValue, zoneNote } from "./deadline";
import { studentsLink, warning } from "./links";

/** An element of server/internal/pages/assign.templ. */
const part = <T extends HTMLElement>(name: string): T => document.getElementById(`assign-${name}`) as T;

function created(site: SiteAddress, a: About, teacher: Membership, stored: boolean, again: () => void): HTMLElement {
  return h("section", { class: "ql-assign", id: "assign-created", tabindex: -1, "aria-labelledby": "assign-created-heading" },
    h("header", {}, h("h2", { id: "assign-created-heading" }, Say.assigned(a.title)), h("p", { class: "dim" }, `${Say.due(a.due)} ${Say.downloadBefore(a.deletes)}`)),
    studentsLink(site, a.id),
    h("div", { class: "ql-link-field" }, h("b", {}, Words.teacherLink), privateLinkButtons(teacher), warning(Words.teacherLinkWarning)),
    !stored && warning(Words.notStored),
    h("div", { class: "ql-assign-actions" },
      h("a", { class: "ql-b", href: stored ? classPath("teacher", teacher.id) : privatePath("teacher", teacher) }, Words.openGradebook),
      h("button", { type: "button", class: "ql-b quiet", click: again }, Words.another)));
}

export function startForm(): void {
  const form = part<HTMLFormElement>("form"), work = part<HTMLSelectElement>("work"), due = part<HTMLInputElement>("due");
  const access = part<HTMLInputElement>("access"), button = part<HTMLButtonElement>("create"), refused = part("refused");
  const now = Date.now();
  const chosenClass = offerClasses(form);

  const showPreview = (): void => {
    const page = work.selectedOptions[0]?.dataset["page"];
    setText(part("grading"), work.selectedOptions[0]?.dataset["grading"] ?? "");
    setAttr(part("preview"), "href", page && onSite(page));
  };

  const createWithClass = async (): Promise<void> => {
    const site = siteAddress(), a = await create({ work: work.value, due: deadlineOf(due.value), access: access.value || openKey.kept });
    const teacher: Membership = { role: "teacher", id: a.course ?? "", key: a.key, name: a.title, code: "" };
    const stored = remember(teacher);
    // If this fails, the desk or the gradebook fills in the code.
    roster(teacher).then(({ name, code }) => remember({ ...teacher, name, code }), () => undefined);
    const links = created(await site, a, teacher, stored, () => {
      links.replaceWith(form);
      work.value = "";
      showPreview();
      work.focus();
    });
    form.replaceWith(links);
    links.focus();
  };

  const submit = async (): Promise<void> => {
    if (access.required) openKey.keep(access.value);
    button.disabled = true;
    setText(button, Words.creating);
    setText(refused, "");
    try {
      const course = chosenClass();
      if (course) {
        await assign(course, work.value, deadlineOf(due.value));
        location.assign(classPath("teacher", course.id));
      } else await createWithClass();
    } catch (e) {
      const { code, say = (e as Error).message } = e as Partial<Refusal>;
      setText(refused, say);
      if (code === "key") {
        part("access-field").hidden = false;
        access.required = true;
        access.focus();
      }
    }
    button.disabled = false;
    setText(button, Words.create);
  };

  due.value ||= inputValue(defaultDeadline(now));
  due.min = inputValue(now);
  due.max = latestValue(now);
  setText(part("zone"), zoneNote());
  showPreview();
  work.addEventListener("change", showPreview);
  form.addEventListener("submit", (e) => {
    e.preventDefault();
    void submit();
  });
  button.disabled = false;
}

/** Adds the site's base path, if it has one, to a path from the server. */
const onSite = (path: string): string => location.pathname.replace(/\/[^/]*$/, "") + path;
