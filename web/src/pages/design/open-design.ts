// Decides which draft the canvas has open, saves the design in it, and follows other tabs. Nothing here touches the DOM.
//
// Outside an exercise, each saved design is a draft. In an exercise, the main draft is the student's own design, and any other text opens
// in a separate draft whose ID begins with its origin. Opening a draft empties the history, so Undo never leads to another draft's text.

import { thisBrowser, type Browser } from "../../base/drafts/browser";
import type { Draft } from "../../base/drafts/draft";
import { Drafts } from "../../base/drafts/drafts";
import { newDraftId } from "../../base/drafts/versions";
import { titleOf } from "./description";
import type { Design } from "./design";
import { SavedDesigns } from "./saved-designs";

const sources = ["link", "file", "reference", "room"] as const;

export type Source = (typeof sources)[number];

/** What an entry of the browser's history says about its design. A link has only the text. */
export interface Address {
  readonly text?: string | undefined;
  readonly id?: string | undefined;
  /** When the text was written, if the browser refused to store it. The address then has the only copy. */
  readonly unsavedAt?: number | undefined;
}

/** switched: another draft has been opened. followed: another tab has changed the open one. */
export type Change = "edited" | "switched" | "followed";

export interface Options {
  /** The exercise's name, if the page has one. */
  readonly exercise?: string | undefined;
  readonly inRoom?: () => boolean;
  readonly browser?: Browser;
}

export class OpenDesign {
  readonly saved: SavedDesigns;
  /** Called when the text, the draft or the status has changed. */
  readonly listeners = new Set<(change: Change) => void>();

  readonly #drafts: Drafts;
  /** The student's own design, in an exercise. */
  readonly #main: Draft | undefined;
  #draft: Draft;
  #text = "";
  /** What the main draft shows while it has no text. */
  #start: string;
  #referenceTitle: string | undefined;
  #opening = false;
  #queue: Promise<unknown> = Promise.resolve();
  #unfollow: (() => void) | undefined;

  constructor(private readonly design: Design, blank: string, private readonly options: Options = {}) {
    const { exercise, browser = thisBrowser } = options;
    this.saved = new SavedDesigns(browser);
    this.#drafts = exercise === undefined ? this.saved.drafts : new Drafts(`design/${exercise}`, browser);
    this.#main = exercise === undefined ? undefined : this.#drafts.open();
    this.#draft = this.#main ?? this.#drafts.separate();
    this.#start = blank;
    design.listeners.add((text, received) => this.#changed(text, received));
  }

  get draft(): Draft {
    return this.#draft;
  }

  get text(): string {
    return this.#text;
  }

  /** The student's design for the exercise, whichever draft is open. */
  get ownText(): string {
    return this.#draft === this.#main ? this.#text : (this.#main?.current?.text ?? this.#start);
  }

  /** Where the open draft came from, unless it is the reader's own. */
  get source(): Source | undefined {
    const source = sources.find((s) => this.#draft.id.startsWith(`${s}-`));
    if (!this.#main) return source === "room" && !this.#draft.current ? source : undefined;
    return source && source !== "room" && this.#hasReferenceTitle ? "reference" : source;
  }

  /** Whether the open design is the reference, or was made from it, even in the student's own draft. */
  get fromReference(): boolean {
    return this.source === "reference" || this.#hasReferenceTitle;
  }

  /** Whether a pass with the open design is the student's. */
  get own(): boolean {
    return !this.fromReference && this.#text === this.ownText;
  }

  /** The title stays with a design through edits, links, files and the clipboard. */
  get #hasReferenceTitle(): boolean {
    return titleOf(this.#text) === this.#referenceTitle;
  }

  get status(): "saved" | "unchanged" | "notSaved" | "borrowed" {
    if (!this.#draft.saved || this.#main?.saved === false) return "notSaved";
    return this.#draft.current ? "saved" : this.source === "room" ? "borrowed" : "unchanged";
  }

  /** What arrive needs to find the open draft again. */
  get address(): Address {
    const { id, current, saved } = this.#draft;
    return { id, text: current?.text ?? (this.#draft === this.#main ? undefined : this.#text), unsavedAt: saved ? undefined : current?.at };
  }

  /** Opens what an address names, and returns whether it names anything. A stored draft wins over the address's older text. */
  async arrive({ text, id, unsavedAt }: Address): Promise<boolean> {
    const main = this.#main, draft = id === undefined ? undefined : this.#named(id);
    if (draft && text !== undefined && unsavedAt !== undefined) {
      if ((draft.current?.at ?? 0) > unsavedAt) draft.setAside(text);
      else draft.replace(text);
    }
    if (draft && (draft.current || text !== undefined)) await this.#show(draft, text);
    else if (main && (text === undefined || text === main.current?.text)) await this.#show(main);
    else if (text !== undefined) await this.openText(text, "link");
    else return false;
    return true;
  }

  /** Supplies the exercise's texts, once they have loaded. */
  async begin(start: string, reference: string | undefined): Promise<void> {
    [this.#start, this.#referenceTitle] = [start, reference === undefined ? undefined : titleOf(reference)];
    await this.settled();
    if (this.#draft === this.#main && !this.#draft.current) await this.#show(this.#draft);
    else this.#tell("edited");
  }

  /** Opens a text in a new draft, which is stored when the reader first changes it. */
  openText(text: string, source?: Source): Promise<void> {
    return this.#show(source ? this.#newDraft(source) : this.#drafts.separate(), text);
  }

  openDraft({ id }: Draft): Promise<void> {
    return this.#show(this.#named(id));
  }

  /** Opens the student's own design. With a text, that replaces it, and it becomes an earlier version. */
  async openOwn(text?: string): Promise<void> {
    await this.settled();
    if (text !== undefined) this.#main?.replace(text);
    if (this.#main) await this.#show(this.#main);
  }

  /** Replaces the open draft's text, which becomes an earlier version. The reader can undo this. */
  async replace(text: string): Promise<void> {
    await this.settled();
    this.#draft.checkpoint();
    await this.design.replace(text);
    this.#draft.checkpoint();
  }

  /** Saves what the reader is typing, which the design gets only after a pause. */
  typed(text: string): void {
    const { status } = this;
    if (!this.#opening) this.#save(text);
    if (this.status !== status) this.#tell("edited");
  }

  /** Resolves when no draft is being opened, and no change is waiting. */
  async settled(): Promise<void> {
    for (let awaited; awaited !== this.#queue; ) await (awaited = this.#queue);
    await this.design.settled();
  }

  /** Uses the objects at hand, since they have whatever the browser refused to store. */
  #named(id: string): Draft {
    return [this.#main, this.#draft].find((draft) => draft?.id === id) ?? this.#drafts.open(id);
  }

  #newDraft(source: Source): Draft {
    return this.#drafts.open(`${source}-${newDraftId()}`);
  }

  /** fallback: what a separate draft shows while it has no text. Calls take turns. */
  #show(draft: Draft, fallback?: string, change: Change = "switched"): Promise<void> {
    const done = this.#queue.then(async () => {
      // Pending changes belong to the previous draft.
      await this.design.settled();
      if (change === "followed" && draft !== this.#draft) return;
      const text = draft.current?.text ?? (draft === this.#main ? this.#start : (fallback ?? this.#text));
      this.#unfollow?.();
      this.#unfollow = draft.follow(() => void this.#show(draft, undefined, "followed"));
      this.#opening = true;
      await this.design.open(text).finally(() => (this.#opening = false));
      [this.#draft, this.#text] = [draft, text];
      if (!this.#main && draft.current && change === "switched") this.saved.setLast(draft);
      this.#tell(change);
    });
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #changed(text: string, received: boolean): void {
    if (this.#opening || text === this.#text) return;
    this.#text = text;
    if (received) {
      this.#unfollow?.();
      this.#draft = this.#newDraft("room");
    } else {
      // Each gesture makes a version. What was typed is saved already.
      if (text !== this.#draft.current?.text) this.#draft.checkpoint();
      this.#save(text);
    }
    this.#tell("edited");
  }

  /** A room keeps its design, so that is stored here only if the reader goes on with it after leaving. */
  #save(text: string): void {
    if (this.source === "room" && this.options.inRoom?.()) return;
    if (this.#draft.edit(text) && !this.#main) this.saved.setLast(this.#draft);
  }

  #tell(change: Change): void {
    for (const listener of this.listeners) listener(change);
  }
}
