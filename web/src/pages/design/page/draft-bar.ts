// What the page says about the open draft: whether it is saved, where it came from, and its earlier versions.

import { fill, h, setText } from "../../../base/dom/dom";
import { versionsButton } from "../../../base/drafts/versions-button";
import { Words } from "../../../base/words/design-page";
import { Words as Shared } from "../../../base/words/drafts";
import { part } from "../dom";
import type { Workspace } from "../workspace";
import type { Library } from "./library";

/** Outside an exercise, the other drafts are the saved designs, which have a menu. */
export const designVersions = (workspace: Workspace, { open }: Library, look?: string): HTMLButtonElement => versionsButton({
  draft: () => open.draft,
  text: () => open.text,
  restore: (text) => void open.replace(text).then(() => workspace.notify(Shared.restored)),
  ...(workspace.graded && { open: (draft) => void open.openDraft(draft) }),
}, look);

export function mountDraftBar(workspace: Workspace, library: Library, inRoom: () => boolean): void {
  const { open } = library, origin = h("div", { role: "status" }), warning = h("div", { class: "fault", role: "alert" });
  const button = (label: string, click: () => unknown): HTMLElement => h("button", { type: "button", class: "ql-b", click }, label);
  // The button goes away with the bar.
  const openOwn = (text?: string): Promise<void> => open.openOwn(text).then(() => part("name").focus());
  let drawn = "";
  const draw = (): void => {
    const { status } = open, source = workspace.graded ? open.source : undefined, shared = source === "room" && inRoom();
    if (drawn === `${status} ${source} ${shared}`) return;
    drawn = `${status} ${source} ${shared}`;
    setText(part("saved"), Words[status]);
    part("saved").dataset["status"] = status;
    fill(warning, ...(status === "notSaved" ? [h("p", {}, Shared.notSaved), button(Words.download, () => library.download())] : []));
    // In a room, opening one's own design would replace everyone's.
    fill(origin, ...(source ? [h("p", {}, Words.sources[source]), !shared && button(Words.openOwn, () => openOwn()),
      source !== "reference" && button(Words.makeOwn, () => openOwn(open.text).then(() => workspace.notify(Words.madeOwn)))] : []));
  };
  document.querySelector("main")?.before(h("section", { id: "design-draft", "aria-label": Words.draft }, origin, warning));
  part("redo").after(Object.assign(designVersions(workspace, library, "ql-b quiet"), { id: "design-versions" }));
  open.listeners.add(draw);
  draw();
}
