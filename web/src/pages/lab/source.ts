// The reader's code on the page: the editor, the message below it, and the buttons that reset, download and open it.

import { fill, h } from "../../base/dom/dom";
import { Lazy } from "../../base/dom/lazy";
import type { Draft } from "../../base/drafts/draft";
import { Drafts, mainId } from "../../base/drafts/drafts";
import { versionsButton } from "../../base/drafts/versions-button";
import { Words as DraftWords } from "../../base/words/drafts";
import * as Say from "../../base/words/lab";
import { Words } from "../../base/words/lab";
import { nameDraft } from "./address";
import type { Editor } from "./editor";
import { download, readCode } from "./files";
import type { Notes } from "./notes";
import { OpenCode } from "./open-code";
import { part } from "./page";

export interface SourceOptions {
  /** The subject of the drafts. */
  readonly subject: string;
  readonly fileName: string;
  /** The code of the main draft while it is empty, if not the page's. */
  readonly starter?: string | undefined;
  /** The examples' texts, by their origin. Only the editor without a task has them. A lab has one solution, so a file replaces its code. */
  readonly examples?: ReadonlyMap<string, string>;
  /** Brings the editor's pane into view. */
  show(): void;
}

const button = (label: string, click: () => void): HTMLElement => h("button", { type: "button", class: "ql-b", click }, label);

export class Source {
  /** Called after each change of the code. */
  readonly listeners = new Set<() => void>();
  /** Called when the reader presses Ctrl+Enter in the editor. */
  submitted: () => void = () => undefined;

  readonly #host = part("editor");
  /** Shows the code until the editor has loaded. */
  readonly #plain = this.#host.querySelector("code") ?? this.#host;
  readonly #message = part("message");
  readonly #keys = this.#message.textContent ?? "";
  readonly #keep = button(Words.saveAsDraft, () => this.#change(() => this.#open.saveAsMain(), Words.savedAsDraft));
  readonly #toMain = button(Words.openMain, () => this.#change(() => this.#open.openNamed(mainId)));
  readonly #open: OpenCode;
  readonly #editor = new Lazy(() => this.#createEditor());
  #notes: Notes = { executed: [], suspect: 0, problem: undefined };
  /** The lines to scroll to once the editor has loaded. */
  #revealed: readonly number[] = [];
  /** Whether the editor is being given a text, which is then no edit of the reader's. */
  #showing = false;

  constructor(private readonly options: SourceOptions) {
    this.#open = new OpenCode(new Drafts(options.subject), options.starter ?? this.#plain.textContent ?? "", options.examples);
    this.#open.followed = () => {
      this.#show(true);
      this.#report(DraftWords.fromOtherTab);
    };
    this.#plain.textContent = this.code;
    this.#host.dataset["keys"] = this.#keys;
    const picker = h("input", { type: "file", accept: ".py,.star,.txt", hidden: true, change: () => void this.#openFile(picker) });
    const versions = versionsButton({
      draft: () => this.#open.draft,
      text: () => this.code,
      restore: (code) => this.#change(() => this.#open.replace(code), DraftWords.restored),
      open: (draft) => this.#openDraft(draft),
    }, "ql-b quiet");
    part("open").after(picker, versions);
    part("open").addEventListener("click", () => picker.click());
    part("reset").addEventListener("click", () => this.#change(() => this.#open.reset(), Words.restored, this.#undoButton()));
    part("download").addEventListener("click", () => download(options.fileName, this.code));
  }

  get code(): string {
    return this.#open.text;
  }

  get untouched(): boolean {
    return this.#open.untouched;
  }

  /** Whether the code is not the reader's main draft. */
  get borrowed(): boolean {
    return this.#open.separate;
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
    const editor = new Editor(this.#host, this.code, (code) => this.#edited(code), () => this.submitted());
    editor.annotate(this.#notes);
    editor.reveal(this.#revealed);
    return editor;
  }

  /** Replaces the code, and offers to undo that. */
  replace(code: string, message: string): void {
    this.#change(() => this.#open.replace(code), message, this.#undoButton());
  }

  /** Opens the draft that the page's address names. Returns false if this browser doesn't have it. */
  openNamed(id: string): boolean {
    const found = this.#open.openNamed(id);
    this.#show();
    if (found) this.#report();
    else this.say(Words.noSuchDraft, true);
    return found;
  }

  /** Shows an example or a link's code as a separate draft, and offers the reader's earlier edits of it. */
  openSeparate(code: string, origin: string, message: string): void {
    const edits = this.#open.openSeparate(code, origin);
    this.#show();
    if (edits) this.#report(`${message} ${Words.editsKept}`, button(Words.openEdits, () => this.#openDraft(edits)));
    else this.#report(`${message} ${Words.draftsKept}`);
  }

  /** Shows a room's code. displaces: it takes the place of changes that the room doesn't have. */
  receive(code: string, displaces: boolean): void {
    if (code === this.code) return;
    if (!this.#open.inRoom) this.options.show();
    const mine = this.code;
    this.#open.receive(code);
    this.#show(!displaces);
    if (displaces) this.#report(Words.fromRoom, button(Words.undo, () => this.#change(() => this.#open.replace(mine))));
    else this.#report();
  }

  /** Keeps the present code as an earlier version, whatever is typed next. */
  checkpoint(): void {
    this.#open.draft.checkpoint();
  }

  #openDraft(draft: Draft): void {
    this.#change(() => this.#open.open(draft));
  }

  /** Returns a button that goes back to the code as it is now. */
  #undoButton(): HTMLElement {
    const back = this.#open.mark();
    return button(Words.undo, () => {
      this.#change(back);
      this.#editor.now?.focus();
    });
  }

  #change(change: () => void, message?: string, action?: HTMLElement): void {
    change();
    nameDraft(this.#open.draft);
    this.#show();
    this.#report(message, action);
  }

  #show(keepsCursor = false): void {
    const editor = this.#editor.now;
    this.annotate({ executed: [], suspect: 0, problem: undefined });
    this.#showing = true;
    if (!editor) this.#plain.textContent = this.code;
    else if (keepsCursor) editor.update(this.code);
    else editor.replace(this.code);
    this.#showing = false;
    for (const listener of this.listeners) listener();
  }

  #edited(code: string): void {
    if (this.#showing) return;
    this.#open.edit(code);
    nameDraft(this.#open.draft);
    this.#report();
    for (const listener of this.listeners) listener();
  }

  /** Shows a message, or else says whose code this is. That the browser can't store it comes before both. */
  #report(message?: string, action?: HTMLElement): void {
    const { draft, inRoom, separate } = this.#open;
    if (!draft.saved) this.say(DraftWords.notSaved, true, action);
    else if (message) this.say(message, false, action);
    else if (inRoom) this.say(Words.fromRoom, false, this.#keep);
    else if (separate && !this.options.examples) this.say(Words.separateDraft, false, this.#keep);
    else if (separate) this.say(Words.separateProgram, false, this.#toMain);
    else this.say(this.#keys);
  }

  async #openFile(picker: HTMLInputElement): Promise<void> {
    const file = picker.files?.[0];
    if (!file) return;
    try {
      const code = await readCode(file), opened = Say.opened(file.name);
      if (this.options.examples) this.#change(() => this.#open.openSeparate(code), `${opened} ${Words.draftsKept}`, this.#undoButton());
      else this.replace(code, opened);
    } catch (e) {
      this.say((e as Error).message, true);
    }
    picker.value = ""; // so that the same file can be opened again
  }

  /** Shows a message below the editor, until the next edit. */
  say(text: string, alarm = false, action?: HTMLElement): void {
    // The message is announced whenever its content is replaced.
    if (text === this.#message.firstChild?.textContent && (action ?? null) === this.#message.firstElementChild) return;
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
