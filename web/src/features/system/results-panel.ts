// The panel with a system's results, or with the path of the request that the reader follows. It covers as much of the run as the reader
// may see, wherever the playhead is, since going to a step moves the playhead back before the audit.

import type { PathStep, RequestPath, SystemResults } from "../../base/bridge/schema";
import { fill, h, newId, setAttr, setText } from "../../base/dom/dom";
import { Refused } from "../../model/engine/failures";
import type { Session } from "../../model/engine/session";
import { moment } from "../../model/engine/time";
import type { View } from "../../model/view/view";
import * as Say from "../../base/words/system";
import { Words } from "../../base/words/system";
import { countRows, rememberOpen } from "./counts";
import { pathElements } from "./path";
import { idsOf, pathOf, resultsAt, worst } from "./requests";

/** While a run keeps growing, the least time between two refreshes, in ms. */
const intervalMs = 1000;

/** How much of the run the results cover. */
export interface Extent {
  /** The last event. */
  last: number;
  /** Whether the end of the run is not known yet. */
  pending: boolean;
  /** Its time, unless that is the end of the run. */
  upTo?: number;
}

export interface ResultsHost {
  extent(view: View): Extent;
  go(step: PathStep): void;
  redraw(): void;
  failed(why: Error): void;
}

export class ResultsPanel {
  readonly #title = h("span");
  readonly #note = h("small");
  readonly #heading = h("h2", { class: "ql-h", tabindex: -1 }, this.#title, this.#note);
  readonly #body = h("div");
  readonly #status = h("p", { class: "status", role: "status" });
  readonly #input = h("input", { id: newId(), class: "ql-in", placeholder: Words.example, size: 7, maxlength: 12, autocapitalize: "off", autocomplete: "off", spellcheck: "false" });
  readonly #form = h("form", { submit: (e) => this.#onSubmit(e) }, h("label", { for: this.#input.id }, Words.requestId), this.#input, h("button", { type: "submit", class: "ql-b" }, Words.follow));
  readonly #top = h("div");
  readonly element = h("section", { class: "ql-p results", role: "group", "aria-label": Words.results }, this.#heading, this.#top, this.#body, this.#form, this.#status);
  /** The main action, for the end card. It is hidden while there is no harm. */
  readonly action = h("button", { type: "button", class: "ql-b main", hidden: true, click: () => this.#followWorst() });

  readonly #openCounts = new Set<string>();
  #view: View | undefined;
  #results: SystemResults | undefined;
  #path: RequestPath | undefined;
  #renderedKey = "";
  /** The session, its edits and the last event of the latest refresh. */
  #covered: [Session, number, number] | undefined;
  #refreshing = false;
  #wantsPath = false;
  /** Counts the requests for a path, so that only the latest is shown. */
  #turn = 0;

  constructor(private readonly host: ResultsHost) {}

  update(view: View): void {
    const { session } = view, { last: k, pending, upTo } = this.host.extent(view), [was, edits, last] = this.#covered ?? [];
    this.#view = view;
    // Results of another run, or of a future that the reader has changed, are wrong at once.
    if (was && (was !== session || edits !== session.edits || k < (last ?? 0))) {
      this.#results = this.#path = this.#covered = undefined;
      this.#turn++;
      setText(this.#status, "");
    }
    if (!session.more && !pending && !this.#refreshing && k !== this.#covered?.[2]) void this.#refresh(session, k);
    setText(this.#note, this.#path || !this.#results ? "" : upTo === undefined ? Words.wholeRun : Say.upTo(moment(upTo)));
    if (!this.#results) this.#render();
    else if (this.#wantsPath && !this.#refreshing) {
      this.#wantsPath = false;
      this.#followWorst();
    }
  }

  async #refresh(session: Session, k: number): Promise<void> {
    const covered = (this.#covered = [session, session.edits, k]);
    this.#refreshing = true;
    try {
      const results = await resultsAt(session, k);
      if (covered !== this.#covered) return;
      this.#results = results;
      this.#render();
      const harm = worst(results);
      if (this.#path) await this.#follow(this.#path.id, false);
      // The first path takes a replay of the run, so do that before the reader asks.
      else if (harm) await pathOf(session, k, idsOf(harm)[0] ?? "", () => covered === this.#covered);
      if (this.#view?.playing) await new Promise((resolve) => setTimeout(resolve, intervalMs));
    } catch (e) {
      if (!(e instanceof Refused)) this.host.failed(e as Error);
    } finally {
      this.#refreshing = false;
      this.host.redraw();
    }
  }

  #onSubmit(e: Event): void {
    e.preventDefault();
    const typed = this.#input.value.trim().toLowerCase();
    if (typed) void this.#follow(/^\d+$/.test(typed) ? `o${typed}` : typed, true);
    else this.#input.focus();
  }

  /** Follows a request with the worst harm, as soon as the results of the run are there. */
  followSoon(): void {
    this.#wantsPath = true;
    this.host.redraw();
  }

  #followWorst(): void {
    const count = this.#results && worst(this.#results), [id] = count ? idsOf(count) : [];
    if (id) void this.#follow(id, true);
  }

  /** asked: the reader has asked for this path, which then takes the focus. Otherwise it is a refresh. */
  async #follow(id: string, asked: boolean): Promise<void> {
    const view = this.#view, turn = asked ? ++this.#turn : this.#turn;
    if (!view) return;
    if (asked) setText(this.#status, Words.following);
    try {
      const path = await pathOf(view.session, this.host.extent(view).last, id, () => turn === this.#turn);
      if (!path) return;
      if (asked) this.#show(path);
      else {
        this.#path = path;
        this.#render();
      }
    } catch (e) {
      if (!(e instanceof Refused)) this.host.failed(e as Error);
      else if (turn === this.#turn) setText(this.#status, e.message.charAt(0).toUpperCase() + e.message.slice(1) + ".");
    }
  }

  /** Switches between a path and the results, and moves the focus there. */
  #show(path: RequestPath | undefined): void {
    this.#turn++;
    this.#path = path;
    setText(this.#status, "");
    this.#render();
    this.#heading.focus({ preventScroll: true });
    this.element.scrollIntoView({ block: "nearest" });
    this.host.redraw();
  }

  #render(): void {
    const results = this.#results, path = this.#path, harm = results && worst(results), key = JSON.stringify(path ?? results ?? null);
    const label = harm ? Say.followOne(harm.name, harm.route) : "", follow = (id: string): void => void this.#follow(id, true);
    setText(this.action, label);
    this.action.hidden = !harm;
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    rememberOpen(this.#body, this.#openCounts);
    setText(this.#title, path ? Say.pathOf(path.id) : Words.results);
    setAttr(this.element, "data-path", path?.id);
    if (path) {
      fill(this.#top, h("button", { type: "button", class: "ql-b quiet tiny back", click: () => this.#show(undefined) }, Words.back));
      fill(this.#body, ...pathElements(path, this.#view?.nodes ?? new Set(), { follow, go: (step) => this.host.go(step) }));
    } else {
      fill(this.#top);
      fill(this.#body, ...(results ? countRows(results, this.#openCounts, follow) : [h("p", { class: "status" }, Words.computing)]),
        harm && h("button", { type: "button", class: "ql-b main", click: () => this.#followWorst() }, label));
    }
  }
}
