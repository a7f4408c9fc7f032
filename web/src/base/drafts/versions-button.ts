// The Earlier versions button, which every editor has. Its dialog loads when it is first pressed.

import { h } from "../dom/dom";
import { Words } from "../words/drafts";
import type { VersionsHost } from "./versions-host";

export function versionsButton(host: VersionsHost, look = "ql-b"): HTMLButtonElement {
  const open = (): void => void import("./versions-dialog").then((m) => m.showVersions(host, button), () => (button.textContent = Words.dialogMissing));
  const button = h("button", { type: "button", class: look, "aria-haspopup": "dialog", click: open }, Words.earlier);
  return button;
}
