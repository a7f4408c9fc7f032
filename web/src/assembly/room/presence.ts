// Adds the other people to a room's figure: who did what on the timeline, who paused under the clock, and what they have selected.

import css from "../../../styles/room-presence.css";
import { fill, h } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import type { Figure } from "../../figure/figure";
import type { View } from "../../model/view/view";
import { Scale } from "../../model/playback/scale";
import * as Say from "../../base/words/presence";
import { Words } from "../../base/words/presence";
import { Words as RoomWords } from "../../base/words/room";
import { ActionPins } from "./action-pins";
import { avatarStyles } from "./avatar";
import { lastPlayOrPause } from "./clock-author";
import type { Entry } from "../../clients/room-client/frames";
import type { Mirror } from "../../clients/room-client/mirror";
import type { Room } from "../../clients/room-client/model";
import type { RoomState } from "../../clients/room-client/state";
import { addPollMarks } from "./poll-marks";
import { Viewers } from "./viewers";

const styles = new LazyStyles(css);
/** "Guest 2 resumed" takes the place of the playback speed for this long, in ms. */
const resumedMs = 4000;

export interface PresenceHost extends Pick<Room, "me" | "people" | "view" | "part" | "questions" | "trying" | "aside"> {
  readonly state: RoomState;
  readonly mirror: Mirror | undefined;
  changed(): void;
}

export class PresenceMarks {
  readonly #pins: ActionPins;
  readonly #viewers: Viewers;
  readonly #clockNote = h("small", { class: "clock-author" });
  /** Covers the part of the expert timeline that a late joiner has yet to load. */
  readonly #untold = h("div", { class: "untold" }, RoomWords.pastComes);
  /** The state that the note under the clock is for, and its text. */
  #noted: { state?: RoomState; key: string } = { key: "" };
  #noteTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly room: PresenceHost, private readonly figure: Figure, private readonly log: () => readonly Entry[]) {
    this.#pins = new ActionPins(() => room.changed(), (text) => figure.notice.brief(text, false));
    this.#viewers = new Viewers(figure.surface);
  }

  update(): void {
    const { view, me, people, part, questions, trying, aside } = this.room, own = trying !== undefined || aside === true;
    if (!view) return;
    this.#attach();
    this.#pins.update(view, () => this.#pinned(view, part?.hidden === true), (event) => this.#phrase(view, event));
    this.#noteClock();
    this.#clockNote.hidden = own;
    this.#coverUntold(view, own);
    // A projector shows no selections. During a poll or a hidden incident, they could give away the answer.
    const secret = !me || own || part?.hidden === true || questions.some((q) => q.is === "open");
    this.#viewers.update(secret ? [] : people.filter((p) => p.on && p.p !== me && !p.out), view.frame.nodes.map((n) => n.id));
  }

  /** Puts the elements into the figure, once it has its layout. */
  #attach(): void {
    const { element, surface } = this.figure;
    if (this.#pins.element.isConnected && this.#viewers.element.isConnected) return;
    for (const sheet of [avatarStyles, styles]) sheet.on(element);
    element.querySelector(".chapters:not(.compare *) .track")?.before(this.#pins.element);
    element.querySelector(".chapter-clock:not(.compare *)")?.append(this.#clockNote);
    addPollMarks(element);
    surface.svg.parentElement?.after(this.#viewers.element);
  }

  /** Returns the events that get a pin, in order. */
  #pinned({ run, authors, mine }: View, faultsHidden: boolean): number[] {
    const events = [...(authors?.keys() ?? [])].sort((a, b) => a - b);
    for (const { event, actions } of this.room.mirror?.incidents ?? []) if (authors?.has(event)) events.splice(events.indexOf(event) + 1, actions - 1);
    return events.filter((event) => {
      // The run has blanks for the events that the reader may not see.
      const { k, n, x } = run.event(event) ?? {};
      return (n || x) && (!faultsHidden || k === "command" || mine.has(event));
    });
  }

  /** Returns what a person did to cause an event. */
  #phrase({ decl, run }: View, event: number): string {
    const { mirror } = this.room, name = mirror?.incidents.find((i) => i.event === event)?.name, { k, n, m, x = "" } = run.event(event) ?? {};
    const incident = decl.sandbox?.incidents.find((i) => i.name === name);
    if (incident) return Say.incidentPhrase(incident.title);
    // Some actions have no event of their own, only that of their effect. The log has their line, unless a settings change reran them.
    const entry = this.log()[(mirror?.acts.find((a) => a.event === event)?.n ?? 0) - 1];
    const lines: Partial<Record<string, string>> = { command: `command ${n} ${x}`, recv: `deliver ${m}`, timer: `fire ${n} ${x}`, start: `restart ${n}` };
    return Say.actionPhrase(k === "action" ? x : entry?.is === "act" ? String(entry["do"]) : (lines[k ?? ""] ?? x), run);
  }

  #noteClock(): void {
    const { state, me, people } = this.room;
    if (state === this.#noted.state) return;
    const last = state.ended ? undefined : lastPlayOrPause(this.log(), state), person = last && last.by !== me ? people[last.by - 1] : undefined;
    const key = person ? `${last?.n} ${person.name}` : "", before = this.#noted;
    this.#noted = { state, key };
    // A resume from before the reader joined is no news.
    if (key === before.key || (state.running && !before.state)) return;
    clearTimeout(this.#noteTimer);
    if (person) fill(this.#clockNote, h("bdi", {}, person.name), last?.moved ? Words.moved : state.running ? Words.resumed : Words.paused);
    else fill(this.#clockNote);
    if (state.running) this.#noteTimer = setTimeout(() => fill(this.#clockNote), resumedMs);
  }

  #coverUntold(view: View, own: boolean): void {
    const begins = own ? 0 : (this.room.mirror?.begins ?? 0);
    if (!begins) return this.#untold.remove();
    this.figure.element.querySelector(".timeline [role=slider]")?.append(this.#untold);
    this.#untold.style.width = `${100 * new Scale(view).place(view.run.timeOf(begins))}%`;
  }
}
