// What the scenario editor keeps of a reader's edits. The editor always opens on the run's text, and only offers the draft.

import { thisBrowser, type Browser } from "../base/drafts/browser";
import type { Draft } from "../base/drafts/draft";
import { Drafts } from "../base/drafts/drafts";
import { isRecording } from "../model/engine/program";
import { isLong } from "./excerpt";
import type { FigureOptions } from "./options";

/** Tells apart the scenarios that pages supply as text, without a name. */
const checksum = (text: string): string => new TextEncoder().encode(text).reduce((sum, byte) => (Math.imul(sum, 31) + byte) >>> 0, 0).toString(36);

/** A recording can take megabytes, and a text that starts no cluster may be a server's configuration, with its passwords. */
const isStorable = (text: string): boolean => !isLong(text) && !isRecording(text) && /^[ \t\uFEFF]*(cluster[ \t]+[\w"]|system([ \t]+\w|[ \t]*(#|$)))/m.test(text);

export class ScenarioDraft {
  readonly draft: Draft;
  /** The draft's text, while the editor shows it. */
  #shown: string | undefined;

  constructor({ scenario, text }: Pick<FigureOptions, "scenario" | "text">, browser: Browser = thisBrowser) {
    this.draft = new Drafts(`scenario/${scenario || checksum(text)}`, browser).open();
  }

  /** Saves the editor's text. whole: it has replaced the previous one at once, as a file does. The run's own text needs no draft. */
  save(text: string, run: string, whole = false): void {
    const { draft } = this;
    if (text === run) {
      if (this.#shown !== undefined) draft.replace(undefined);
    } else if (!isStorable(text)) draft.checkpoint();
    else if (whole) draft.replace(text);
    else draft.edit(text);
    this.#shown = text === draft.current?.text ? text : undefined;
  }

  /** The draft's text, if the editor has another. */
  offered(text: string): string | undefined {
    return [this.draft.current?.text].find((stored) => stored !== text);
  }

  /** Why the editor's text would not survive a reload. A recording is not edited here, so it needs no warning. */
  unsaved(text: string, run: string): "refused" | "noScenario" | undefined {
    if (!this.draft.saved) return "refused";
    return text === run || text.trim() === "" || isLong(text) || isRecording(text) || isStorable(text) ? undefined : "noScenario";
  }

  /** What the editor should show once another tab may have changed the draft. It follows only if it was showing the draft's edits. */
  followed(text: string, run: string): string {
    if (text !== this.#shown || text === run) {
      this.#shown = undefined;
      return text;
    }
    this.#shown = this.draft.current?.text;
    return this.#shown ?? run;
  }
}
