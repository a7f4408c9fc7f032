// The Share dialog. Its link opens the figure's run, with the code, in the editor without a task.

import type { QuorumLab } from "../../assembly/element/quorum-lab";
import { h, setText } from "../../base/dom/dom";
import { Words } from "../../base/words/lab";

async function copy(field: HTMLInputElement, status: Element): Promise<void> {
  try {
    await navigator.clipboard.writeText(field.value);
    setText(status, Words.copied);
  } catch {
    field.focus();
    field.select();
    setText(status, Words.copyYourself);
  }
}

export async function share(element: QuorumLab): Promise<void> {
  const status = h("p", { role: "status" }), field = h("input", { class: "ql-in", readonly: true, "aria-label": Words.link, focus: () => field.select() });
  try {
    const fragment = await element.runFragment?.();
    if (fragment) field.value = new URL(`/labs/new${fragment}`, location.href).href;
    else setText(status, Words.noRunYet);
  } catch (e) {
    setText(status, (e as Error).message);
  }
  const linked = field.value !== "";
  // The page opens the player's Share menu for this attribute.
  const exportButton = h("button", { type: "button", class: "ql-b", click: () => dialog.close() }, Words.exportRun);
  exportButton.dataset["opens"] = "share";
  const dialog: HTMLDialogElement = h("dialog", { class: "ql-menu ql-share", "aria-label": Words.share, close: () => dialog.remove() },
    h("h2", {}, Words.share),
    linked && h("p", {}, Words.shareNote),
    linked && field,
    status,
    h("div", {},
      linked && h("button", { type: "button", class: "ql-b main", autofocus: true, click: () => void copy(field, status) }, Words.copy),
      exportButton,
      h("button", { type: "button", class: "ql-b", click: () => dialog.close() }, Words.close),
    ),
  );
  document.body.append(dialog);
  dialog.showModal();
}
