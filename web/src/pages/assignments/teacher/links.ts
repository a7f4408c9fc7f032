// An assignment's links, at an address that other devices can reach, each with a Copy button.

import { publicUrl as url, siteAddress, type SiteAddress } from "../../../clients/class-client/site-address";
import { h, newId, setText } from "../../../base/dom/dom";
import * as Say from "../../../base/words/assign";
import { Words } from "../../../base/words/assign";
import type { About, StudentKey, TeacherKey } from "../api";
import { saveKeyFile } from "./key-file";
import { resultsPath } from "./keys";

export { siteAddress, type SiteAddress };

function linkField(label: string, link: string, main: boolean, ...notes: (HTMLElement | false)[]): HTMLElement {
  const id = newId(), status = h("span", { role: "status" }, Words.copy);
  const field = h("input", { id, class: "ql-in", readonly: true, value: link, focus: () => field.select() });
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(link);
    } catch {
      // The Clipboard API is unavailable over plain HTTP, as on a local network.
      field.focus();
      if (!document.execCommand("copy")) return;
    }
    setText(status, Words.copied);
  };
  const button = h("button", { type: "button", class: main ? "ql-b main" : "ql-b", title: Say.copyOf(label), click: () => void copy(), blur: () => setText(status, Words.copy) }, status);
  return h("div", { class: "ql-link-field" }, h("label", { for: id }, label), h("div", {}, field, button), ...notes);
}

const note = (text: string): HTMLElement => h("p", { class: "dim" }, text);

export const warning = (text: string): HTMLElement => h("p", { class: "ql-caution" }, text);

export const studentsLink = (site: SiteAddress, id: string): HTMLElement =>
  linkField(Words.studentsLink, url(site, `/assignments/${id}`), true, note(Words.studentsLinkHelp),
    !site.address && warning(`${Words.unreachable} ${Words.unreachableHelp}`), site.near && warning(Words.nearby));

export function teacherLink(site: SiteAddress, { id, key }: TeacherKey, about: About): HTMLElement {
  const link = url(site, resultsPath(id, key));
  const save = h("button", { type: "button", class: "ql-b", click: () => saveKeyFile(about, link) }, Words.saveKeyFile);
  return linkField(Words.teacherLink, link, false, warning(Words.teacherLinkWarning), h("div", {}, save));
}

export const privateLink = (site: SiteAddress, { id, student, key }: StudentKey): HTMLElement =>
  linkField(Words.privateLink, url(site, `/assignments/${id}#student=${student}.${key}`), true, note(Words.privateLinkHelp));
