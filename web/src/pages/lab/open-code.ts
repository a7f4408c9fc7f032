// The code in the editor, and the draft that it belongs to. Nothing here touches the DOM, and web/tests/labtest tests it without a browser.
//
// A text from elsewhere gets a separate draft, which is stored at the first edit. So does a room's code.

import type { Draft } from "../../base/drafts/draft";
import { mainId, type Drafts } from "../../base/drafts/drafts";
import { newDraftId } from "../../base/drafts/versions";

export class OpenCode {
  text: string;
  /** Called after another tab has changed the text. */
  followed: () => void = () => undefined;

  #draft: Draft;
  /** What Reset restores, and what the draft shows while it has no text. */
  #start: string;
  #inRoom = false;
  /** Gets all that the reader types over a room's code, however often the others change that. */
  #roomDraft: Draft | undefined;
  #stopFollowing: () => void = () => undefined;

  /** Opens the main draft. examples has the text of each origin that the page knows. */
  constructor(private readonly drafts: Drafts, private readonly starter: string, private readonly examples: ReadonlyMap<string, string> = new Map()) {
    this.text = this.#start = starter;
    this.open((this.#draft = drafts.open()));
  }

  get draft(): Draft {
    return this.#draft;
  }

  get untouched(): boolean {
    return this.text === this.starter;
  }

  /** Whether the text is not the main draft's, which is the one that an assignment saves. */
  get separate(): boolean {
    return this.#draft.id !== mainId;
  }

  /** Whether the text is a room's, with or without the reader's edits. */
  get inRoom(): boolean {
    return this.#inRoom;
  }

  open(draft: Draft): void {
    const [, example] = [...this.examples].find(([origin]) => draft.id.startsWith(origin)) ?? [];
    this.#switchTo(draft, example ?? this.starter);
  }

  /** Opens the draft that an address names. Returns false if this browser doesn't have it. */
  openNamed(id: string): boolean {
    const draft = this.drafts.open(id), exists = id === mainId || draft.current !== undefined;
    if (exists) this.open(draft);
    return exists;
  }

  /** Shows an example, a link's code or a file. Returns the latest draft with the same origin, if there is one. */
  openSeparate(text: string, origin = ""): Draft | undefined {
    this.#switchTo(this.drafts.open(origin + newDraftId()), text);
    return origin ? this.drafts.list().find((draft) => draft.id.startsWith(origin)) : undefined;
  }

  /** Shows a room's code. */
  receive(text: string): void {
    this.#switchTo(this.drafts.separate(), this.starter, text);
    this.#inRoom = true;
  }

  /** Saves a keystroke. */
  edit(text: string): void {
    this.#save(text, (draft) => draft.edit(text));
  }

  /** Saves another text altogether. The previous one becomes an earlier version. */
  replace(text: string): void {
    this.#save(text, (draft) => draft.replace(text));
  }

  reset(): void {
    this.replace(this.#start);
  }

  /** Makes the text the main draft's. That draft's text becomes an earlier version. */
  saveAsMain(): void {
    const { text } = this;
    this.open(this.drafts.open());
    this.replace(text);
  }

  /** Returns a function that brings back the present draft and text. What it replaces becomes an earlier version. */
  mark(): () => void {
    const { draft, text, inRoom } = this, start = this.#start;
    return () => {
      if (draft === this.#draft || inRoom) return this.replace(text);
      // Another tab may have changed that draft since, and its text is then the newer one.
      this.#switchTo(draft, start);
    };
  }

  /** Stops following other tabs. */
  close(): void {
    this.#stopFollowing();
  }

  #save(text: string, store: (draft: Draft) => void): void {
    if (text === this.text) return;
    if (this.#inRoom) this.#use((this.#roomDraft ??= this.#draft));
    const draft = this.#draft;
    // The link or the file may not be at hand later.
    if (this.separate && !draft.current) draft.replace(this.text);
    this.text = text;
    // Without a draft, the reader gets later versions of the starter code.
    if (this.untouched && !this.separate) draft.replace(undefined);
    else store(draft);
  }

  #switchTo(draft: Draft, start: string, text = draft.current?.text ?? start): void {
    this.#use(draft);
    [this.text, this.#start, this.#inRoom] = [text, start, false];
  }

  #use(draft: Draft): void {
    const left = this.#draft;
    // What the browser refused to store exists only in that object, so it comes along.
    if (left !== draft && !left.saved) for (const { text } of [left.current ?? [], left.earlier].flat().reverse()) draft.setAside(text);
    if (left !== draft) left.checkpoint();
    this.#draft = draft;
    this.#stopFollowing();
    this.#stopFollowing = draft.follow((text) => {
      if (text === undefined) this.open(this.drafts.open());
      else this.text = text;
      this.followed();
    });
  }
}
