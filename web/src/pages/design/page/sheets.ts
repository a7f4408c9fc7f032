// The phone's bottom sheets. A sheet takes its room from the diagram instead of covering it, and opens only when asked to, so that
// selecting a box never moves the next one to be tapped.

import { effect, signal } from "@preact/signals-core";
import { setAttr, setText } from "../../../base/dom/dom";
import { Words } from "../../../base/words/design-page";
import { Words as VerdictWords } from "../../../base/words/design-verdict";
import type { Diagram } from "../diagram/diagram";
import { part } from "../dom";
import type { Workspace } from "../workspace";

type Sheet = "" | "palette" | "results" | "settings";

export class Sheets {
  readonly open = signal<Sheet>("");
  readonly grade = signal<"passed" | "failed" | undefined>(undefined);

  constructor({ analysis, playback, selection, narrow, graded }: Workspace, diagram: Diagram) {
    const buttons = new Map<Sheet, HTMLElement>([["palette", part("adding")], ["results", part("headline")], ["settings", part("settings")]]);
    if (graded) this.open.value = "results";
    for (const [sheet, button] of buttons) button.addEventListener("click", () => this.#toggle(sheet));
    part("page").addEventListener("keydown", (e) => {
      if (e.key !== "Escape" || !narrow.peek() || !(e.target as Element).closest(".palette, .panel, .dock")) return;
      buttons.get(this.open.peek())?.focus();
      this.open.value = "";
    });
    document.addEventListener("design-show-text", () => (this.open.value = ""));
    effect(() => {
      part("settings").hidden = !selection.value;
      if (!selection.value && this.open.peek() === "settings") this.open.value = "";
    });
    effect(() => {
      const open = this.open.value;
      part("page").dataset["sheet"] = open;
      for (const [sheet, button] of buttons) setAttr(button, "aria-expanded", String(sheet === open));
      if (narrow.value) requestAnimationFrame(() => diagram.fit());
    });
    effect(() => {
      const grade = this.grade.value, { text, tone } = graded ? { text: Words[grade ?? "brief"], tone: grade ?? "" } : analysis.headline.value;
      const label = part("headline").querySelector("span");
      const needsPrefix = !graded && analysis.headline.value.isAboutOwnRun && playback.previewed.value !== undefined;
      if (label) setText(label, (needsPrefix ? VerdictWords.ownRun : "") + (text || Words.results));
      part("headline").dataset["tone"] = tone;
    });
  }

  #toggle(sheet: Sheet): void {
    this.open.value = this.open.peek() === sheet ? "" : sheet;
    part("panel").scrollTop = 0;
    // The palette comes before its button in the page.
    if (this.open.peek() === "palette") part("palette").querySelector("button")?.focus({ preventScroll: true });
  }
}
