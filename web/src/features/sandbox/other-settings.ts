// Lists the settings that differ from a sandbox's own but have no control, such as those from a pasted file or a link.
// This module loads when the settings first change.

import type { Decl } from "../../base/bridge/schema";
import { fill, h } from "../../base/dom/dom";
import { otherSettingsOf } from "../../model/engine/settings";
import { otherSettings } from "../../base/words/sandbox";

/** original: the sandbox's own scenario. */
export function showOtherSettings(list: HTMLElement, decl: Decl, original: string, text: string): void {
  const others = otherSettingsOf(decl, original, text);
  list.hidden = !others.length;
  fill(list, h("summary", {}, otherSettings(others.length)), h("dl", {}, ...others.map((s) => h("div", {}, h("dt", {}, h("code", {}, s.label)), h("dd", {}, s.shown)))));
}
