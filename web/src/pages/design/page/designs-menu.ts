// The design's name in the top bar, the menu under it, and files that are dropped on the page.

import { effect } from "@preact/signals-core";
import { fill, h, setText } from "../../../base/dom/dom";
import type { Draft } from "../../../base/drafts/draft";
import * as Say from "../../../base/words/design-page";
import { Words } from "../../../base/words/design-page";
import { titleOf, withValue } from "../description";
import { roleIcon } from "../diagram/icons";
import { part } from "../dom";
import type { Workspace } from "../workspace";
import { designVersions } from "./draft-bar";
import { nameOf, type Library } from "./library";
import { closeMenus, entry } from "./menu";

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

function savedRow(draft: Draft, library: Library): HTMLElement | undefined {
  const { current } = draft;
  if (!current) return undefined;
  const { text, at } = current;
  const when = new Date(at).toLocaleString(document.documentElement.lang, { month: "short", day: "numeric", hour: "numeric", minute: "2-digit" });
  return h("li", { "aria-current": draft.id === library.open.draft.id && "true" },
    entry(h("span", {}, nameOf(text), " ", h("small", {}, when)), () => library.openSaved(draft)),
    entry(roleIcon("remove"), () => library.remove(draft), { "aria-label": Say.deleteNamed(nameOf(text)), title: Words.remove }));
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
  const pageTitle = document.title, name = part("name").querySelector("b");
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
  });
  // Other tabs change the list too, so it is read each time.
  const draw = (): void => {
    const all = library.open.saved.drafts.list(), versions = designVersions(workspace, library, "entry");
    versions.addEventListener("click", closeMenus);
    fill(part("library"), renaming(workspace),
      entry(Words.newDesign, () => library.create()),
      entry(!workspace.graded && library.open.draft.current ? Words.duplicate : Words.saveCopy, () => library.duplicate()),
      versions,
      entry(Words.openFile, () => picker.click()),
      entry(Words.download, () => library.download()),
      h("p", { class: "heading" }, Words.myDesigns),
      all.length ? h("ul", {}, ...all.map((draft) => savedRow(draft, library))) : h("p", { class: "empty" }, Words.noDesigns));
  };
  part("name").addEventListener("click", draw);
  part("new").addEventListener("click", () => void library.create());
  draw();
}
