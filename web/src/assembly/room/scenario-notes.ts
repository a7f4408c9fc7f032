// Says when a playing scenario departs from what its author wrote, because of what people have done, and offers a way on.

import type { ScenarioNote } from "../../base/bridge/schema";
import type { Notice, NoticeAction } from "../../figure/notice";
import type { View } from "../../model/view/view";
import * as Say from "../../base/words/playing";
import { Words } from "../../base/words/playing";
import type { Mirror } from "../../clients/room-client/mirror";

export interface NotesHost {
  readonly notice: Notice;
  /** Whether this user may change the run. */
  readonly may: boolean;
  script(command: "skip" | "stop"): void;
  release(): void;
}

export class ScenarioNotes {
  /** The notes that have been shown. */
  readonly #told = new Set<string>();
  /** The goal whose notice is showing. */
  #waiting = "";

  constructor(private readonly host: NotesHost, private readonly mirror: Mirror) {}

  update({ t, k, frame, story }: View): void {
    const { host, mirror } = this, { notice, may } = host, first = mirror.acts.find((a) => !a.refused);
    const changed = first !== undefined && k >= first.event, notes = changed ? mirror.notes.filter((n) => n.from <= t) : [];
    const waiting = notes.find((n) => n.kind === "waiting" && t < n.to), key = waiting ? keyOf(waiting) : "";
    if (key !== this.#waiting) {
      const ways: NoticeAction[] = [{ label: Words.skip, go: () => host.script("skip") }, { label: Words.stopScenario, go: () => host.script("stop") }];
      if (waiting) notice.show(Say.waitingFor(waiting.line), false, ...(may ? ways : []));
      else notice.hide();
      this.#waiting = key;
    }
    // A note implies that the run has changed, and must not be replaced by that.
    if (notes.length) this.#told.add("changed");
    if (waiting) return;
    const note = notes.findLast((n) => n.kind !== "waiting");
    if (note && this.#isNew(keyOf(note))) {
      const held = may && (frame.rules?.length || frame.wire?.some((m) => m.state === "held"));
      if (note.kind === "skipped") notice.brief(Say.skipped(note.line, note.why ?? ""), false);
      else notice.show(Say.stoppedAt(note.line), false, held ? { label: Words.release, go: () => this.#release() } : { label: Words.dismiss, go: () => notice.hide() });
    } else if (changed && story && mirror.described && this.#isNew("changed")) {
      notice.brief(Words.changed, false);
    }
  }

  #release(): void {
    this.host.notice.hide();
    this.host.release();
  }

  #isNew(key: string): boolean {
    return this.#told.size < this.#told.add(key).size;
  }
}

const keyOf = ({ kind, line, from }: ScenarioNote): string => `${kind} ${from} ${line}`;
