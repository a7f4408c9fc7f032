// The reader's code: its draft, the editor that shows it, and the buttons that reset, download and open it.

import { fill, h } from "../../base/dom/dom";
import { Lazy } from "../../base/dom/lazy";
import * as Say from "../../base/words/lab";
import { Words } from "../../base/words/lab";
import type { Editor } from "./editor";
import { download, readCode } from "./files";
import type { Notes } from "./notes";
import { part } from "./page";
import { readDraft, saveDraft } from "./storage";

export interface SourceOptions {
  /** The name under which the draft is stored. */
  readonly draft: string;
  readonly fileName: string;
  /** The code to start with, if not the page's. */
  readonly starter?: string | undefined;
  /** Brings the editor's pane into view. */
  show(): void;
}

export class Source {
  code: string;
  /** Called after each change of the code. */
  readonly listeners = new Set<() => void>();
  /** Called when the reader presses Ctrl+Enter in the editor. */
  submitted: () => void = () => undefined;

  readonly #host = part("editor");
  /** Shows the code until the editor has loaded. */
  readonly #plain = this.#host.querySelector("code") ?? this.#host;
  readonly #message = part("message");
  readonly #keys = this.#message.textContent ?? "";
  readonly #keep = h("button", { type: "button", class: "ql-b", click: () => this.#save(Words.savedAsDraft) }, Words.saveAsDraft);
  readonly #starter: string;
  readonly #editor = new Lazy(() => this.#createEditor());
  #notes: Notes = { executed: [], suspect: 0, problem: undefined };
  /** The lines to scroll to once the editor has loaded. */
  #revealed: readonly number[] = [];
  /** The code that Undo restores: what the reader had before resetting it or opening one file after another. */
  #replaced: string | undefined;
  #saved = true;
  /** Whether the code has come from a room. From then on it is not saved unasked, because that would overwrite the reader's draft. */
  #borrowed = false;

  constructor(private readonly options: SourceOptions) {
    this.#starter = options.starter ?? this.#plain.textContent ?? "";
    this.#plain.textContent = this.code = readDraft(options.draft) ?? this.#starter;
    this.#host.dataset["keys"] = this.#keys;
    const picker = h("input", { type: "file", accept: ".py,.star,.txt", hidden: true, change: () => void this.#open(picker) });
    part("open").after(picker);
    part("open").addEventListener("click", () => picker.click());
    part("reset").addEventListener("click", () => this.replace(this.#starter, Words.restored));
    part("download").addEventListener("click", () => download(options.fileName, this.code));
  }

  get untouched(): boolean {
    return this.code === this.#starter;
  }

  get borrowed(): boolean {
    return this.#borrowed;
  }

  get focused(): boolean {
    return this.#editor.now?.focused ?? false;
  }

  /** Loads the editor, if that hasn't happened yet. */
  async load(): Promise<Editor | undefined> {
    try {
      return await this.#editor.get();
    } catch {
      this.say(Words.editorMissing, true);
      return undefined;
    }
  }

  async #createEditor(): Promise<Editor> {
    const { Editor } = await import("./editor");
    const editor = new Editor(this.#host, this.code, (code) => this.#changed(code), () => this.submitted());
    editor.annotate(this.#notes);
    editor.reveal(this.#revealed);
    return editor;
  }

  /** Replaces the code, and offers to undo that. */
  replace(code: string, message: string): void {
    const before = this.#replaced ?? this.code;
    this.#set(code);
    this.#replaced = before;
    const undo = (): void => {
      this.#set(before);
      this.#editor.now?.focus();
    };
    this.say(this.#saved ? message : Words.notSaved, !this.#saved, h("button", { type: "button", class: "ql-b", click: undo }, Words.undo));
  }

  /** Shows a room's code. displaces: it takes the place of changes that the room doesn't have. */
  receive(code: string, displaces: boolean): void {
    if (code === this.code) return;
    if (!this.#borrowed) this.options.show();
    this.#borrowed = this.#saved = true;
    if (displaces || this.#replaced !== undefined) this.replace(code, Words.fromRoom);
    else this.#set(code, true);
  }

  #set(code: string, keepsCursor = false): void {
    this.annotate({ executed: [], suspect: 0, problem: undefined });
    if (this.#editor.now) return keepsCursor ? this.#editor.now.update(code) : this.#editor.now.replace(code);
    this.#plain.textContent = code;
    this.#changed(code);
  }

  #changed(code: string): void {
    this.code = code;
    this.#replaced = undefined;
    if (!this.#borrowed) this.#save(this.#keys);
    else if (this.#message.lastChild !== this.#keep) this.say(Words.fromRoom, false, this.#keep);
    for (const listener of this.listeners) listener();
  }

  #save(message: string): void {
    // Without a draft, the reader gets later versions of the starter code.
    this.#saved = saveDraft(this.options.draft, this.untouched ? undefined : this.code);
    this.say(this.#saved ? message : Words.notSaved, !this.#saved);
  }

  async #open(picker: HTMLInputElement): Promise<void> {
    const file = picker.files?.[0];
    if (!file) return;
    try {
      this.replace(await readCode(file), Say.opened(file.name));
    } catch (e) {
      this.say((e as Error).message, true);
    }
    picker.value = ""; // so that the same file can be opened again
  }

  /** Shows a message below the editor, until the next edit. */
  say(text: string, alarm = false, action?: HTMLElement): void {
    if (!action && text === this.#message.textContent) return;
    fill(this.#message, text, action);
    this.#message.classList.toggle("fault", alarm);
  }

  annotate(change: Partial<Notes>): void {
    this.#notes = { ...this.#notes, ...change };
    this.#editor.now?.annotate(this.#notes);
  }

  /** Scrolls the editor to some lines, the most important first. */
  reveal(lines: readonly number[]): void {
    this.#revealed = lines;
    this.#editor.now?.reveal(lines);
  }

  /** Shows the editor and gives it the focus, with the cursor on a line if there is one. */
  async focus(line?: number): Promise<void> {
    this.options.show();
    const editor = await this.load();
    if (line) editor?.goTo(line);
    else editor?.focus();
  }
}
