// Keeps a page's editor in step with the scenario of the room that it shows. An edit is sent only while the room has the text that it
// began from, and another person's edit is taken only while nothing is unsent. Otherwise the reader chooses. The figure comes from another
// bundle, so this module imports only its types.

import css from "../../../styles/shared-text.css";
import { fill, h } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import type { Session } from "../../model/engine/session";
import type { Player } from "../../model/playback/player";
import * as Say from "../../base/words/shared-text";
import { Words } from "../../base/words/shared-text";
import type { Lab } from "./door";

export type Seek = (session: Session) => Promise<Player>;

export interface TextEditor {
  /** Whether a change of comments alone keeps the room's run. A program needs a new one, since its events name its lines. */
  readonly annotates?: boolean;
  /** What the editor has now, as the scenario that would run. */
  text(): string;
  /** Resolves when no change to the text is in progress. */
  settled?(): Promise<void>;
  /** Shows the room's text without sending it, and returns it as `text` will. displaces: the reader gives up unsent changes for it. */
  take(text: string, displaces: boolean): string;
  /** Runs the editor's text again, and lets Undo restore the room's. */
  overrule(theirs: string): void;
  /** Combines the editor's changes to base with the room's, if that loses nothing. Resolves to a function that runs the result. */
  merge?(base: string, theirs: string): Promise<(() => void) | undefined>;
  /** The figure has gone from a private run back to the room's. */
  returned(): void;
}

class Withheld extends Error {}

/** Must agree with codeLines in protocols/play/roomlog. */
const codeOf = (text: string): string => text.split("\n").filter((line) => line && !line.startsWith("#")).join("\n");

const styles = new LazyStyles(css);

export class SharedText {
  /** Offers the choice between two versions, and is empty otherwise. The page places it. */
  readonly element = h("div", { class: "ql-conflict", role: "alert" });

  /** The scenario that the editor's text began from. */
  #base: string | undefined;
  /** The editor's text at that time. */
  #synced = "";
  #sending = false;
  #aside = false;

  constructor(private readonly lab: Lab, private readonly editor: TextEditor) {}

  /** Call this once the figure has its first run and the editor its first text. */
  start(): void {
    // A draft from before joining is not an edit of the room's text.
    this.#synced = this.#session?.shared ? this.editor.text() : (this.#base = this.#session?.opened ?? "");
    this.lab.addEventListener("ql-alive", () => {
      if (this.#aside && this.#session?.shared) {
        this.#aside = false;
        this.editor.returned();
      }
      void this.#reconcile();
    });
    this.lab.addEventListener("ql-annotated", () => void this.#reconcile());
    addEventListener("beforeunload", (e) => this.inRoom && this.unsent && e.preventDefault());
    void this.#reconcile();
  }

  get inRoom(): boolean {
    return this.lab.hasAttribute("room");
  }

  /** Whether the editor has changes that the figure's run lacks. */
  get unsent(): boolean {
    return this.editor.text() !== this.#synced;
  }

  get #session(): Session | undefined {
    return this.lab.figure?.player?.session;
  }

  /**
   * Runs the editor's text, in a room for everyone. open hands the text to the figure. Errors in the text, and whatever seek throws, pass
   * through. If the room doesn't take the text, the reader is told. Calls must take turns.
   */
  async put(text: string, seek: Seek, open: (seek: Seek) => Promise<unknown>): Promise<void> {
    if (!this.inRoom) {
      await open(seek);
      this.#base = this.#synced = text;
      return;
    }
    await this.#rejoin();
    try {
      if (await this.#annotate(text)) return;
      await open(async (session) => {
        const player = await seek(session), now = this.#session?.opened;
        // The figure read its basis before this check, so the room refuses the text if it has changed since.
        if (now !== this.#base) throw new Withheld();
        if (now === text && !this.lab.figure?.current.executor.basis?.upto) {
          this.#agree(text, text);
          throw new Withheld();
        }
        this.#sending = true;
        return player;
      });
      // The room prints some scenarios differently, and may already have a later edit.
      this.#agree(this.#session?.writer?.me ? this.#session.opened : text, text);
    } catch (e) {
      if (this.#sending && e instanceof Error && "refused" in e) this.#offer(Say.notShared(e.message));
      else if (!(e instanceof Withheld)) throw e;
    } finally {
      this.#sending = false;
      void this.#reconcile();
    }
  }

  /** Shows a run that is not the editor's, such as a graded one. In a room, only this reader sees it. Calls must take turns with put. */
  async showPrivately(text: string, seek: Seek, open: (seek: Seek) => Promise<unknown>): Promise<void> {
    const { figure } = this.lab;
    if (!this.inRoom) {
      await open(seek);
      return;
    }
    if (!figure?.company) await this.#rejoin();
    // aside reports an error without its line.
    await figure?.opener.rehearse(text, (session) => session.reachScriptEnd());
    await figure?.company?.aside(text, seek);
    this.#aside = true;
  }

  /** Sends a text that differs only in its comments. Returns false if it needs a new run. */
  async #annotate(text: string): Promise<boolean> {
    const { figure } = this.lab, base = this.#base;
    if (!this.editor.annotates || base === undefined || figure?.current.executor.basis?.upto || codeOf(text) !== codeOf(base)) return false;
    if (this.#session?.opened !== base) return true;
    this.#sending = true;
    const taken = text === base || (await figure?.annotate(text));
    this.#sending = false;
    if (taken) this.#agree(text, text);
    return taken === true || this.#session?.opened !== base;
  }

  /** Waits until the figure shows the room's run. */
  async #rejoin(): Promise<void> {
    const { lab } = this;
    lab.figure?.company?.back();
    while (!this.#session?.shared) await new Promise((alive) => lab.addEventListener("ql-alive", alive, { once: true }));
  }

  #agree(base: string, synced: string): void {
    [this.#base, this.#synced] = [base, synced];
    fill(this.element);
  }

  /** Takes the room's text if it is new, or offers the choice. */
  async #reconcile(): Promise<void> {
    await this.editor.settled?.();
    const session = this.#session;
    if (this.#sending || !session?.shared || session.opened === this.#base) return;
    if (!this.unsent || session.opened === this.editor.text()) return this.#take(session.opened, false);
    const base = this.#base, mine = this.editor.text(), merged = base === undefined ? undefined : await this.editor.merge?.(base, session.opened);
    if (this.#sending || base !== this.#base || session !== this.#session || mine !== this.editor.text()) return this.#reconcile();
    if (merged) {
      this.#agree(session.opened, session.opened);
      merged();
    } else this.#offer(session.writer?.me === false ? Say.editedBy(session.writer.name) : Words.changedMeanwhile);
  }

  #take(text: string, displaces: boolean): void {
    this.#agree(text, this.editor.take(text, displaces));
  }

  #offer(message: string): void {
    // Replacing the buttons would take the focus, and announce the message again.
    if (this.element.firstChild?.textContent === message) return;
    styles.on(this.element);
    fill(this.element, h("p", {}, message), h("div", {},
      h("button", { type: "button", class: "ql-b", click: () => void this.#choose(false) }, Words.useTheirs),
      h("button", { type: "button", class: "ql-b", click: () => void this.#choose(true) }, Words.shareMine)));
  }

  async #choose(mine: boolean): Promise<void> {
    await this.editor.settled?.();
    await this.#rejoin();
    const theirs = this.#session?.opened ?? "";
    if (!mine) return this.#take(theirs, true);
    this.#agree(theirs, theirs);
    this.editor.overrule(theirs);
  }
}
