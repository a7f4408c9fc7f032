// The Share dialog. Its link opens the editor's code, at the figure's moment, in the editor without a task.

import type { QuorumLab } from "../../assembly/element/quorum-lab";
import { h, setText } from "../../base/dom/dom";
import { Words } from "../../base/words/lab";
import { buildDigits, encode } from "../../features/share/link";
import type { Preview } from "./preview";

/** The figure's run, unless that is of earlier code. The editor doesn't compare a link's hash. */
async function fragmentOf(element: QuorumLab, { text, upToDate }: Preview): Promise<string> {
  const run = upToDate && (await element.runFragment());
  return run || encode({ build: __BUILD__.slice(0, buildDigits), scenario: "", branch: "main", event: 0, time: 0, hash: "0".repeat(16), text });
}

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

export async function share(element: QuorumLab, preview: Preview): Promise<void> {
  const status = h("p", { role: "status" }), field = h("input", { class: "ql-in", readonly: true, "aria-label": Words.link, focus: () => field.select() });
  try {
    field.value = new URL(`/labs/new${await fragmentOf(element, preview)}`, location.href).href;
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
