// The "Paste configuration" dialog: the files beside their report, which follows as the reader types.

import type { Place, Reading } from "../../base/bridge/schema";
import { fill, h, newId, setAttr, setText } from "../../base/dom/dom";
import { abroad, site } from "../../base/dom/site";
import { acceptedFiles } from "../../model/engine/configuration";
import type { DialogHost } from "./host";
import { button, Modal } from "./modal";
import * as Say from "../../base/words/configuration";
import { Words } from "../../base/words/configuration";
import { withCode } from "./changes";
import { Editor } from "./editor";
import type { Pasted } from "./pasted";
import { countsOf, drawReport } from "./report";

export class PasteDialog {
  readonly #modal: Modal;
  readonly #editor: Editor;
  readonly #accepts = h("span");
  readonly #status = h("p", { class: "modal-summary", role: "status" });
  readonly #report = h("div");
  readonly #state = h("p", { class: "modal-note", role: "status" });
  readonly #buttons = [button("", () => void this.#apply(false), Words.apply), button("main", () => void this.#apply(true), Words.applyAndRun)];
  /** The protocol whose files are named. */
  #protocol = "";
  /** The files and settings that the reading is for. */
  #key = "";
  #reading: Reading | undefined;
  #fetching = false;
  #applying = false;
  #refusal = "";

  constructor(private readonly host: DialogHost, private readonly pasted: Pasted, private readonly runAll: () => void) {
    const editor = (this.#editor = new Editor(pasted, () => this.#filesChanged())), id = newId();
    editor.area.setAttribute("aria-describedby", id);
    this.#modal = new Modal(host.element, "paste", Words.title, [
      h("p", { id, class: "modal-lead" }, this.#accepts, " ", Words.privacy),
      editor.element,
      h("div", { class: "paste-report", role: "group", "aria-label": Words.report }, this.#status, this.#report),
    ], [this.#state, ...this.#buttons]);
    const { element } = this.#modal;
    for (const type of ["dragover", "dragleave", "drop"] as const) {
      element.addEventListener(type, (e) => {
        if (!e.dataTransfer?.types.includes("Files")) return;
        // The browser would otherwise open the file in place of the page.
        e.preventDefault();
        element.classList.toggle("dropping", type === "dragover");
        if (type === "drop") void editor.open([...e.dataTransfer.files]);
      });
    }
  }

  /** place: a line to show. */
  show(place?: Place): void {
    this.#modal.show();
    [this.#key, this.#refusal] = ["", ""];
    this.#editor.update();
    this.update();
    if (place) this.#editor.reveal(place);
    else if (!this.pasted.files.length) this.#editor.area.focus();
  }

  #filesChanged(): void {
    this.#refusal = "";
    this.#editor.update();
    this.update();
    this.host.redraw();
  }

  update(): void {
    if (!this.#modal.open) return;
    if (!this.#fetching && this.#key !== this.pasted.key) void this.#fetch();
    const { refuses } = this.host, reading = this.#reading, usable = this.pasted.files.length > 0 && (this.#fetching || reading?.report !== undefined);
    for (const b of this.#buttons) setAttr(b, "aria-disabled", usable && !refuses && !this.#applying ? undefined : "true");
    setText(this.#state, this.#refusal || (refuses ?? (this.#applying ? Words.applying : !reading?.report ? "" : reading.pending ? Words.notApplied : Words.inEffect)));
  }

  /** Reads the files, one request at a time. The first request downloads the module. */
  async #fetch(): Promise<void> {
    const { host, pasted } = this, protocol = host.player?.session.decl.name ?? "";
    this.#fetching = true;
    try {
      if (protocol !== this.#protocol) {
        this.#key = pasted.key;
        setText(this.#status, Words.loading);
        const names = await acceptedFiles(host.engine, protocol);
        fill(this.#accepts, withCode(Say.accepts(names)));
        this.#editor.area.placeholder = Say.placeholder(names);
        this.#protocol = protocol;
      }
      this.#key = pasted.key;
      this.#reading = pasted.files.length ? await pasted.read() : undefined;
      // The places in an outdated report may be in files that are gone.
      if (this.#key === pasted.key) this.#draw(this.#reading);
    } catch (e) {
      this.#reading = undefined;
      setText(this.#status, Say.failed((e as Error).message));
      fill(this.#report, button("", () => this.show(), Words.tryAgain));
    }
    this.#fetching = false;
    this.#editor.update();
    this.update();
  }

  #draw(reading: Reading | undefined): void {
    const { report, other, problem = "" } = reading ?? {}, unfolded = this.#report.querySelector("details")?.open ?? false;
    setText(this.#status, report ? countsOf(report) : other ? Say.forOther(other.title) : problem && Say.failed(problem));
    if (report) fill(this.#report, ...drawReport(report, this.pasted, (place) => this.#editor.reveal(place), unfolded));
    // A new tab leaves the text here, and an embedding page or a room where it is.
    else if (other) fill(this.#report, h("a", { href: `${abroad ? site : ""}/play/${other.protocol}?paste`, target: "_blank" }, Say.openOther(other.title)));
    else fill(this.#report, !reading && h("p", { class: "faint" }, Words.emptyReport));
  }

  async #apply(runAll: boolean): Promise<void> {
    const { pasted } = this;
    if (this.#buttons[0]?.hasAttribute("aria-disabled")) return;
    [this.#applying, this.#refusal] = [true, ""];
    this.update();
    try {
      const { report } = await pasted.read();
      this.#refusal = (await pasted.apply()) ?? "";
      if (report && !this.#refusal && this.#modal.open) {
        this.#modal.close();
        if (runAll) this.runAll();
      }
    } catch (e) {
      this.#refusal = Say.failed((e as Error).message);
    }
    this.#applying = false;
    this.update();
  }
}
