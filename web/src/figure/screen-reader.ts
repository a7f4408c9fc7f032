// Screen reader output: narration in a polite live region, violations as alerts, and a table of recent events. It is visually hidden, since
// the diagrams show the same information.

import { violationText } from "./violation";
import { named, nameOf } from "../model/engine/names";
import { fill, h, setText } from "../base/dom/dom";
import { isQuiet } from "../model/engine/run";
import { sentence } from "../model/engine/sentences";
import { moment } from "../model/engine/time";
import type { Part, View } from "../model/view/view";
import { Words } from "../base/words/player";

/** The minimum time between announcements during playback, in ms. */
const announceIntervalMs = 1000;
const maxRows = 20;
/** The table updates once the playhead has rested this long, in real ms, because scrubbing passes hundreds of events. */
const tableDelayMs = 200;

export class Spoken implements Part {
  readonly element = h("div", { class: "ql-vh spoken" });
  readonly #log = h("div", { role: "log", "aria-live": "polite", "aria-label": Words.whatHappens });
  readonly #alarm = h("div", { role: "alert" });
  readonly #table = h("tbody");
  #announced = 0;
  #announcedAt = 0;
  #violation = "";
  #tableEvent = -1;
  #tableFloor: number | undefined;
  #tableTimer: ReturnType<typeof setTimeout> | undefined;

  constructor() {
    this.element.append(
      this.#log,
      this.#alarm,
      h("table", {}, h("caption", {}, Words.theLastEvents),
        h("thead", {}, h("tr", {}, ...[Words.event, Words.time, Words.node, Words.whatHappened, Words.causedBy].map((t) => h("th", { scope: "col" }, t)))),
        this.#table),
    );
  }

  update(view: View): void {
    if (view.how === "film") return;
    // Scrolling through a lesson moves its figure, which must not interrupt the reading.
    const silent = this.element.closest(".scrolled") !== null;
    if (!silent) this.#announceViolation(view);
    const now = performance.now();
    if (view.playing && now - this.#announcedAt < announceIntervalMs) return;
    this.#announcedAt = now;
    // A step announces its own event. Otherwise the latest narration line is enough.
    const last = view.how === "step" ? lastVisibleEvent(view) : view.run.lines(view.k, 1)[0]?.event;
    if (last && !silent && last !== this.#announced) {
      const e = view.run.event(last);
      if (e) {
        this.#log.append(h("p", {}, `${moment(e.t)}: ${named(sentence(e, view.run, view.mine.has(last), view.nodes), view.nodes)}`));
        while (this.#log.children.length > 3) this.#log.firstChild?.remove();
      }
    }
    this.#announced = silent ? 0 : (last ?? 0);
    clearTimeout(this.#tableTimer);
    if (!view.playing && (view.k !== this.#tableEvent || view.floor !== this.#tableFloor)) this.#tableTimer = setTimeout(() => this.#fillTable(view), tableDelayMs);
  }

  #announceViolation(view: View): void {
    const text = violationText(view) ?? "";
    if (text !== this.#violation) setText(this.#alarm, text);
    this.#violation = text;
  }

  #fillTable(view: View): void {
    this.#tableEvent = view.k;
    this.#tableFloor = view.floor;
    const list: HTMLElement[] = [];
    for (let k = lastVisibleEvent(view); k > 0 && list.length < maxRows; k = view.run.previous(k, 0) ?? 0) {
      const e = view.run.event(k);
      if (!e || e.t < (view.floor ?? 0)) break;
      const cells = [String(k), moment(e.t), nameOf(e.n, view.nodes), named(`${sentence(e, view.run, view.mine.has(k), view.nodes)} ${e.bad?.text ?? ""}`, view.nodes), e.c ? String(e.c) : ""];
      list.push(h("tr", {}, ...cells.map((c) => h("td", {}, c))));
    }
    fill(this.#table, ...list);
  }
}

/** The latest visible event at the playhead. Events hidden by a curtain must not be announced at all. */
function lastVisibleEvent({ run, k }: View): number {
  const e = run.event(k);
  return e && !isQuiet(e) ? k : (run.previous(k, 0) ?? 0);
}
