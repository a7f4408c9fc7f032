// Puts the results page together: the headline, the switch that hides names, the download, the grid and the panel.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { drawSign } from "../../drawing/draw/icon";
import { download, fileName } from "../../features/share/download";
import * as Say from "../../base/words/results";
import { Words } from "../../base/words/results";
import { numbering } from "./aliases";
import { csvOf } from "./csv";
import { reasonOf } from "./detail";
import { Grid, type Place } from "./grid";
import type { Source } from "./model";
import { Panel } from "./panel";
import { tableOf, type Numbering, type Table } from "./rows";

const hideKey = "ql-hide-names";
const downloadSign = "M10 3V12M6.5 8.5L10 12L13.5 8.5M4 13V17H16V13";
/** Updates are batched for this long, in ms. */
const updateDelay = 100;

function namesHidden(): boolean {
  try {
    return localStorage.getItem(hideKey) !== null;
  } catch {
    return false;
  }
}

function rememberHidden(hidden: boolean): void {
  try {
    if (hidden) localStorage.setItem(hideKey, "1");
    else localStorage.removeItem(hideKey);
  } catch {
    // The choice then lasts as long as the page.
  }
}

export class ResultsPage {
  readonly #grid = new Grid((place) => this.#open(place));
  readonly #panel: Panel;
  readonly #headline = h("span");
  readonly #replay = h("a", { target: "_blank", rel: "noopener" }, Words.replayIt);
  readonly #hide = h("input", { type: "checkbox", role: "switch", autocomplete: "off", change: () => this.#toggleNames() });
  readonly #download = h("button", { type: "button", class: "ql-b", "aria-describedby": "results-aliases", click: () => this.#save(false) }, drawSign(downloadSign), Words.download);
  readonly #aliasNote = h("small", { id: "results-aliases" });
  readonly #warning = h("div", { class: "ql-results-warning", role: "alert" });
  readonly #hint = h("p", { class: "ql-results-hint" });
  readonly #plainTitle = document.title;
  #table: Table = { rows: [], columns: [] };
  #place: Place | undefined;

  constructor(private readonly root: HTMLElement, private readonly source: Source, private readonly numbers: Numbering) {
    this.#panel = new Panel(source, () => this.#close());
    this.#hide.checked = namesHidden();
    fill(root,
      h("div", { class: "ql-results-main" },
        h("div", { class: "ql-results-bar" },
          h("p", {}, this.#headline, " ", this.#replay),
          h("div", {}, h("label", { class: "ql-switch" }, this.#hide, Words.hideNames), this.#download, this.#aliasNote)),
        this.#warning, source.controls && h("div", { class: "ql-results-controls" }, source.controls), this.#grid.element, this.#hint),
      this.#panel.element);
    root.addEventListener("keydown", (e) => {
      if (e.key === "Escape" && this.#place && !(e.target as Element).closest("dialog")) this.#close();
    });
    // Another tab may be the one on the projector, so it follows when names are hidden, but never when they are shown.
    addEventListener("storage", (e) => {
      if (e.key !== hideKey || e.newValue === null) return;
      this.#hide.checked = true;
      this.update();
    });
  }

  get namesHidden(): boolean {
    return this.#hide.checked;
  }

  get panel(): HTMLElement {
    return this.#panel.element;
  }

  get grid(): Grid {
    return this.#grid;
  }

  update(): void {
    const { source } = this, { headline = "", title = "" } = source, hidden = this.#hide.checked, replay = headline ? source.replay : undefined;
    const table = (this.#table = tableOf(source, hidden ? this.numbers : undefined));
    this.root.toggleAttribute("data-names-hidden", hidden);
    const titleRow = document.getElementById("results-title");
    if (titleRow) setText(titleRow, title);
    document.title = title ? Say.documentTitle(title, this.#plainTitle) : this.#plainTitle;
    setText(this.#headline, headline);
    setAttr(this.#replay, "href", replay);
    this.#replay.hidden = !replay;
    setText(this.#aliasNote, hidden ? Words.aliasesInFile : "");
    setText(this.#hint, table.rows.length ? (table.columns.length ? Words.hint : Words.noColumns) : Words.noStudents);
    if (!source.incomplete) this.#dismissWarning();
    this.#grid.update(table);
    this.#showPanel();
  }

  #toggleNames(): void {
    rememberHidden(this.#hide.checked);
    // An open panel would show which alias belongs to which name.
    this.#place = undefined;
    this.update();
  }

  #showPanel(): void {
    const focused = this.#panel.element.contains(document.activeElement);
    if (!this.#panel.show(this.#table, this.#place)) this.#place = undefined;
    this.#grid.select(this.#place);
    if (focused && !this.#place) this.#grid.focus();
  }

  #open(place: Place): void {
    this.#place = place;
    this.#showPanel();
    this.#panel.focus();
  }

  #close(): void {
    this.#place = undefined;
    this.#showPanel();
    this.#grid.focus();
  }

  #dismissWarning(): void {
    if (this.#warning.contains(document.activeElement)) this.#download.focus();
    fill(this.#warning);
  }

  #save(anyway: boolean): void {
    this.update();
    const why = this.source.incomplete;
    if (why && !anyway) {
      fill(this.#warning, h("p", {}, Say.incomplete(why)),
        h("button", { type: "button", class: "ql-b", click: () => this.#save(true) }, Words.downloadAnyway),
        h("button", { type: "button", class: "ql-b quiet", click: () => this.#dismissWarning() }, Words.cancel));
      return;
    }
    this.#dismissWarning();
    download(fileName([this.source.title ?? "", "results"], "csv"), new Blob([csvOf(this.#table)], { type: "text/csv;charset=utf-8" }));
  }
}

export function showRefusal(root: HTMLElement, why: unknown): void {
  const message = root.querySelector(".ql-results-message");
  if (message) setText(message, reasonOf(why, Words.failed));
}

/** Opens a room's source, which calls changed after each update, and shows it in root. Rejects with a Refusal. */
export async function showResults(root: HTMLElement, room: string, open: (changed: () => void) => Promise<Source>): Promise<void> {
  let page: ResultsPage | undefined, pending = false;
  const changed = (): void => {
    if (pending) return;
    pending = true;
    setTimeout(() => {
      pending = false;
      page?.update();
    }, updateDelay);
  };
  page = new ResultsPage(root, await open(changed), numbering(room));
  page.update();
}
