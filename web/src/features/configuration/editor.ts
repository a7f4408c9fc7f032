// The text area with line numbers, and a button for each of the files that it can show.

import type { Place } from "../../base/bridge/schema";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import { button } from "./modal";
import * as Say from "../../base/words/configuration";
import { Words } from "../../base/words/configuration";
import type { Pasted, Source } from "./pasted";

/** The limits on what is opened. The largest stock file, cassandra.yaml, has about 100 kB. */
const maxFiles = 8, maxMegabytes = 1;

export class Editor {
  // Spell checkers and writing assistants may send the text to a server, and autofill stores it.
  readonly area = h("textarea", {
    class: "ql-in", wrap: "off", spellcheck: "false", autocomplete: "off", autocapitalize: "off", autocorrect: "off", writingsuggestions: "false", translate: "no",
    "data-gramm": "false", input: () => this.#typed(), paste: () => requestAnimationFrame(() => (this.area.scrollLeft = 0)),
    scroll: () => this.#drawLines(),
  });
  readonly #numbers = h("pre", { "aria-hidden": "true" });
  readonly #mark = h("div", { class: "line-mark", hidden: true });
  readonly #names = h("div", { class: "file-names", role: "group", "aria-label": Words.files });
  readonly #picker = h("input", { type: "file", multiple: true, hidden: true, change: () => void this.open([...(this.#picker.files ?? [])]) });
  readonly #clear = button("quiet", () => this.#remove(() => true), Words.clear);
  readonly #error = h("p", { class: "fault", role: "alert" });
  readonly element = h("div", { class: "paste-editor" },
    h("div", { class: "file-tools" }, button("", () => this.#picker.click(), Words.openFiles), h("span", { class: "faint" }, Words.orDrop), this.#clear, this.#picker),
    this.#error, this.#names, h("div", { class: "numbered" }, this.#mark, this.#numbers, this.area));
  /** The index of the file shown. One past the last file, it is the empty place for pasted text. */
  #shown = 0;
  #markedLine = 0;
  #namesKey = "";
  /** The text that was last put in the text area, whose own value has normalized line breaks. */
  #text = "";

  /** changed: called when the reader has changed the files. */
  constructor(private readonly pasted: Pasted, private readonly changed: () => void) {
    new ResizeObserver(() => this.#drawLines()).observe(this.area);
  }

  /** Adds files. One with the name of an earlier file replaces it. */
  async open(chosen: readonly File[]): Promise<void> {
    const errors: string[] = [];
    for (const file of chosen) {
      const { name } = file, tooLarge = file.size > maxMegabytes << 20, bytes = tooLarge ? undefined : await file.arrayBuffer().catch(() => undefined);
      const { files } = this.pasted, same = files.findIndex((f) => f.name === name), at = same < 0 ? files.length : same;
      if (!bytes) errors.push(tooLarge ? Say.tooLarge(name, maxMegabytes) : Say.unreadable(name));
      else if (at >= maxFiles) errors.push(Say.tooMany(name, maxFiles));
      else this.#put(at, { name, content: new Uint8Array(bytes) });
    }
    this.#picker.value = "";
    setText(this.#error, errors.join(" "));
    this.changed();
  }

  #put(at: number, file: Source): void {
    const files = [...this.pasted.files];
    files[at] = file;
    [this.pasted.files, this.#shown, this.#markedLine] = [files, at, 0];
  }

  #typed(): void {
    const text = (this.#text = this.area.value), name = this.pasted.files[this.#shown]?.name ?? "";
    setText(this.#error, "");
    if (!name && !text) return this.#remove((i) => i === this.#shown);
    this.#put(this.#shown, { name, text, content: text });
    this.changed();
  }

  #remove(gone: (index: number) => boolean): void {
    const { files } = this.pasted, shown = files[this.#shown], kept = files.filter((_, i) => !gone(i));
    [this.pasted.files, this.#shown, this.#markedLine] = [kept, Math.max(0, kept.findIndex((f) => f === shown)), 0];
    setText(this.#error, "");
    this.changed();
    this.area.focus();
  }

  #select(file: number, line = 0): void {
    [this.#shown, this.#markedLine] = [file, line];
    this.update();
  }

  update(): void {
    const { files } = this.pasted, file = files[this.#shown], text = file?.text ?? "";
    if (text !== this.#text) {
      this.area.value = this.#text = text;
      this.area.setSelectionRange(0, 0);
      this.area.scrollTo(0, 0);
    }
    // An opened file has no text until it has been decoded.
    this.area.readOnly = file !== undefined && file.text === undefined;
    setAttr(this.area, "aria-label", file?.name || Words.pastedText);
    this.#clear.hidden = !files.length;
    const names = files.map((f) => f.name), key = JSON.stringify(names.includes("") ? names : [...names, ""]);
    if (key !== this.#namesKey) this.#drawNames(JSON.parse((this.#namesKey = key)) as string[]);
    this.#names.querySelectorAll(".file-name").forEach((b, i) => setAttr(b, "aria-pressed", String(i === this.#shown)));
    this.#drawLines();
  }

  #drawNames(names: readonly string[]): void {
    this.#names.hidden = names.length < 2;
    fill(this.#names, ...names.map((name, i) => h("div", { class: "ql-seg" },
      button("file-name", () => this.#select(i), name || Words.pastedText),
      name && h("button", { type: "button", class: "ql-b", "aria-label": Say.remove(name), click: () => this.#remove((at) => at === i) }, icon("close")))));
  }

  get #lineHeight(): number {
    return parseFloat(getComputedStyle(this.area).lineHeight) || 1;
  }

  /** Draws the numbers of the lines in view, and the mark. */
  #drawLines(): void {
    const { scrollTop, clientHeight, value } = this.area, height = this.#lineHeight, first = Math.floor(Math.max(0, scrollTop) / height);
    const count = Math.max(0, Math.min(Math.ceil(clientHeight / height) + 1, value.split("\n").length - first));
    setText(this.#numbers, Array.from({ length: count }, (_, i) => first + i + 1).join("\n"));
    Object.assign(this.#numbers.style, { lineHeight: `${height}px`, translate: `0 ${first * height - scrollTop}px` });
    this.#mark.hidden = !this.#markedLine;
    Object.assign(this.#mark.style, { height: `${height}px`, translate: `0 ${(this.#markedLine - 1) * height - scrollTop}px` });
  }

  /** Shows a line, and puts the cursor at its start. */
  reveal({ file, line }: Place): void {
    const { area } = this;
    this.#select(Math.max(0, file), line);
    const start = area.value.split("\n", Math.max(0, line - 1)).reduce((n, l) => n + l.length + 1, 0);
    // On a phone, the keyboard would cover the line.
    if (!matchMedia("(pointer: coarse)").matches) area.focus({ preventScroll: true });
    area.setSelectionRange(start, start);
    area.scrollTo(0, (line - 0.5) * this.#lineHeight - area.clientHeight / 2);
    area.scrollIntoView({ block: "nearest" });
  }
}
