// The Share menu: a link with the whole design in it, its file, and the player's exports.

import { fill, h, setText } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-page";
import { part } from "../dom";
import type { Workspace } from "../workspace";
import { linkTo } from "./address";
import type { Library } from "./library";
import { entry } from "./menu";

async function exportRun(workspace: Workspace): Promise<void> {
  if (workspace.design.problem.peek()) return workspace.notify(Words.noRun);
  // The pictures are of the player, which also shows the link to a moment.
  workspace.playback.lookInside("");
  await workspace.playback.recorded();
  // The player's own script opens its menu. Importing that here would bundle the player a second time.
  part("share").dispatchEvent(new Event("ql-share", { bubbles: true }));
}

export function mountShareMenu(workspace: Workspace, library: Library): void {
  const field = h("input", { class: "ql-in", readonly: true, "aria-label": Words.link, focus: () => field.select() }), status = h("p", { class: "empty", role: "status" });
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(field.value);
      setText(status, Words.copied);
    } catch {
      field.focus();
      setText(status, Words.copyByHand);
    }
  };
  const update = (): void => {
    field.value = linkTo(workspace.design.text.peek(), new URLSearchParams(location.search).get("exercise"));
    setText(status, Words.linkHelp);
  };
  fill(part("sharing"), h("div", { class: "row" }, field, h("button", { type: "button", class: "ql-b main", click: () => void copy() }, Words.copyLink)), status,
    entry(Words.download, () => library.download()),
    entry(Words.exportRun, () => exportRun(workspace).catch((e: unknown) => workspace.notify((e as Error).message))));
  part("share").addEventListener("click", update);
  workspace.design.listeners.add(update);
  update();
}
