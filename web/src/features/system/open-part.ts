// The buttons that open a part, and the stage of the one that is open.

import type { PartName, Stage } from "../../base/bridge/schema";
import { fill, h, setAttr } from "../../base/dom/dom";
import { Refused } from "../../model/engine/failures";
import type { Session } from "../../model/engine/session";
import type { View } from "../../model/view/view";
import * as Say from "../../base/words/system";
import { Words } from "../../base/words/system";
import { resultsAt, stageOf } from "./requests";

/** During playback, the pause after a request for a part's stage is as long as that took, within these limits in ms. */
const minPauseMs = 60, maxPauseMs = 500;

export interface OpenPartHost {
  redraw(): void;
  failed(why: Error): void;
}

export class OpenPart {
  readonly element = h("div", { class: "ql-seg open-part", role: "group", "aria-label": Words.parts });
  /** The part that is asked for. The current system may have none of that name. */
  #wanted = "";
  #session: Session | undefined;
  #parts: readonly PartName[] = [];
  #listed: Promise<void> | undefined;
  #renderedKey = "";
  #shown: { name: string; stage: Stage } | undefined;
  /** What the last request was for. */
  #asked = "";
  #nextAt = 0;
  #asking = false;

  /** chosen: called when the reader presses a button. */
  constructor(private readonly host: OpenPartHost, private readonly chosen: (name: string) => void) {}

  /** The part that is open; "" for the whole system. */
  get name(): string {
    return this.has(this.#wanted) ? this.#wanted : "";
  }

  has(name: string): boolean {
    return this.#parts.some((p) => p.name === name);
  }

  open(name: string): void {
    this.#wanted = name;
    this.host.redraw();
  }

  /** The open part's stage. It is undefined until the first has arrived, and may trail the playhead by a request. */
  get stage(): Stage | undefined {
    return this.#shown?.name === this.name ? this.#shown.stage : undefined;
  }

  /** Fetches the list of parts, once for each run. */
  list(session: Session): Promise<void> | undefined {
    if (session === this.#session) return this.#listed;
    this.#session = session;
    return (this.#listed = resultsAt(session, 0).then(({ parts }) => {
      if (session !== this.#session) return;
      this.#parts = parts;
      this.host.redraw();
    }, () => undefined)); // The figure reports an engine that has failed.
  }

  update(view: View): void {
    void this.list(view.session);
    const key = JSON.stringify([this.#parts, view.narrow]);
    if (key !== this.#renderedKey) {
      this.#renderedKey = key;
      const button = (name: string, text: string, label?: string): HTMLElement => h("button", { type: "button", class: "ql-b", "data-name": name, "aria-label": label, click: () => this.chosen(name) }, text);
      fill(this.element, this.#parts.length > 0 && button("", Words.wholeSystem), ...this.#parts.map(({ name, kind }) => button(name, view.narrow ? name : `${name} (${kind})`, Say.openPart(name, kind))));
    }
    for (const b of this.element.children) setAttr(b, "aria-pressed", String(b.getAttribute("data-name") === this.name));
    if (this.name) void this.#fetch(view);
    else [this.#shown, this.#asked] = [undefined, ""];
  }

  async #fetch({ session, k, playing }: View): Promise<void> {
    const { name } = this, key = `${session.id} ${session.edits} ${k} ${name}`, now = performance.now();
    if (this.#asking || key === this.#asked || (playing && now < this.#nextAt)) return;
    [this.#asking, this.#asked] = [true, key];
    if (!this.stage) setAttr(this.element, "aria-busy", "true");
    try {
      const stage = await stageOf(session, k, name, () => session === this.#session && name === this.name);
      if (stage) this.#shown = { name, stage };
      else this.#asked = "";
    } catch (e) {
      // The run may have been replaced by one without this part.
      if (!(e instanceof Refused)) this.host.failed(e as Error);
    } finally {
      const end = performance.now();
      [this.#asking, this.#nextAt] = [false, end + Math.min(maxPauseMs, Math.max(minPauseMs, end - now))];
      setAttr(this.element, "aria-busy", undefined);
      this.host.redraw();
    }
  }
}
