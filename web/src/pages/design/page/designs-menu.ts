// The design's name and saved status in the top bar, the menu under it, and files that are dropped on the page.

import { effect } from "@preact/signals-core";
import { fill, h, setText } from "../../../base/dom/dom";
import * as Say from "../../../base/words/design-page";
import { Words } from "../../../base/words/design-page";
import { withValue } from "../description";
import { roleIcon } from "../diagram/icons";
import { part } from "../dom";
import type { Workspace } from "../workspace";
import { nameOf, type Library } from "./library";
import { closeMenus, entry } from "./menu";
import { titleOf, type Saved } from "./store";

function renaming(workspace: Workspace): HTMLElement {
  const title = titleOf(workspace.design.text.peek());
  const field = h("input", { class: "ql-in", value: title, placeholder: Words.untitled, "aria-label": Words.name, maxlength: 100, required: true, autocomplete: "off" });
  const submit = (e: Event): void => {
    e.preventDefault();
    closeMenus();
    if (field.value.trim() !== title) void workspace.edit(withValue("title", field.value.trim()));
  };
  return h("form", { class: "row", submit }, field, h("button", { class: "ql-b" }, Words.rename));
}

function savedRow({ id, text, at }: Saved, library: Library): HTMLElement {
  const when = new Date(at).toLocaleString(document.documentElement.lang, { month: "short", day: "numeric", hour: "numeric", minute: "2-digit" });
  return h("li", { "aria-current": id === library.saved.peek()?.id && "true" },
    entry(h("span", {}, nameOf(text), " ", h("small", {}, when)), () => library.openSaved(id)),
    entry(roleIcon("remove"), () => library.remove(id), { "aria-label": Say.deleteNamed(nameOf(text)), title: Words.remove }));
}

function acceptDrops(library: Library): void {
  const hasFiles = (e: DragEvent): boolean => e.dataTransfer?.types.includes("Files") ?? false;
  addEventListener("dragover", (e) => hasFiles(e) && e.preventDefault());
  // It captures the event, since the editor would insert the file into the open design.
  addEventListener("drop", (e) => {
    const file = e.dataTransfer?.files[0];
    if (!file) return;
    e.preventDefault();
    e.stopPropagation();
    void library.openFile(file);
  }, true);
}

export function mountDesignsMenu(workspace: Workspace, library: Library): void {
  const pageTitle = document.title, name = part("name").querySelector("b"), status = part("saved");
  const picker = h("input", { type: "file", id: "design-file", hidden: true, change: () => {
    const file = picker.files?.[0];
    if (file) void library.openFile(file).then(() => (picker.value = ""));
  } });
  part("page").append(picker);
  acceptDrops(library);
  effect(() => {
    const title = nameOf(workspace.design.text.value);
    if (name) setText(name, title);
    if (!workspace.graded) document.title = `${title} · ${pageTitle}`;
    setText(status, Words[library.status.value]);
    status.dataset["status"] = library.status.value;
  });
  // Other tabs change the list too, so it is read each time.
  const draw = (): void => {
    const all = library.store.list();
    fill(part("library"), renaming(workspace),
      entry(Words.newDesign, () => library.create()),
      entry(library.saved.peek() ? Words.duplicate : Words.saveCopy, () => library.duplicate()),
      entry(Words.openFile, () => picker.click()),
      entry(Words.download, () => library.download()),
      h("p", { class: "heading" }, Words.myDesigns),
      all.length ? h("ul", {}, ...all.map((saved) => savedRow(saved, library))) : h("p", { class: "empty" }, Words.noDesigns));
  };
  part("name").addEventListener("click", draw);
  part("new").addEventListener("click", () => void library.create());
  draw();
}
