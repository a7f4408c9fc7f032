// Knows which design is open and where it came from, saves it as it changes, and opens others.

import { batch, signal } from "@preact/signals-core";
import { scenario } from "../../../model/engine/site-scenario";
import { download, fileName } from "../../../features/share/download";
import * as Say from "../../../base/words/design-page";
import { Words } from "../../../base/words/design-page";
import { withValue } from "../description";
import { part } from "../dom";
import type { Workspace } from "../workspace";
import { addressedId, linkedText, linksToMoment, linkTo, setAddress } from "./address";
import { readDesign } from "./file";
import { Store, titleOf, type Saved } from "./store";

const firstExample = "system/checkout-acks-1";

export const nameOf = (text: string): string => titleOf(text) || Words.untitled;

interface Source {
  readonly text: string;
  readonly saved?: Saved | undefined;
  readonly example?: string;
}

/** The page's player, which opens rooms and links to moments by itself. */
interface Player {
  readonly inRoom: boolean;
  readonly opened: string | undefined;
}

export class Library {
  readonly store = new Store(() => localStorage);
  readonly status = signal<"saved" | "unchanged" | "notSaved" | "borrowed" | "exercise">("unchanged");
  /** The open design as it was last saved. */
  readonly saved = signal<Saved | undefined>(undefined);
  /** The example that was opened, with the part of its text that decides the run. */
  readonly example = signal<{ name: string; text: string; run: string } | undefined>(undefined);
  /** Called when another design has been opened. */
  onOpen: (() => void) | undefined;

  readonly #empty = part("empty").dataset["text"] ?? "";
  #text = "";
  #opening = 0;
  #requests = 0;

  constructor(private readonly workspace: Workspace, private readonly player: Player) {}

  /** Opens the first design. Returns whether it came from a room or from the URL's fragment. */
  async start(): Promise<boolean> {
    const { player, store } = this, { design, graded } = this.workspace, from = new URLSearchParams(location.search).get("from");
    const own = player.inRoom || graded ? undefined : store.get(addressedId() ?? "");
    const linked = player.inRoom ? player.opened : (linkedText() ?? (linksToMoment() && player.opened !== this.#empty ? player.opened : undefined));
    const last = from === null ? store.last() : undefined;
    if (own) await this.#show({ text: own.text, saved: own });
    else if (linked !== undefined || graded) await this.#show({ text: linked ?? this.#empty });
    else if (last) await this.#open({ text: last.text, saved: last });
    else await this.#show((await this.#fetch(from ?? firstExample)) ?? { text: this.#empty });
    if (player.inRoom && !graded) this.status.value = "borrowed";
    design.listeners.add((text, received) => this.#changed(text, received));
    addEventListener("hashchange", () => {
      const text = linkedText(), saved = store.get(addressedId() ?? "");
      if (text !== undefined) void (graded ? design.replace(text) : this.#open(saved ? { text: saved.text, saved } : { text }));
      else if (!linksToMoment()) this.#address(); // the skip link
    });
    return linked !== undefined;
  }

  create(): Promise<void> {
    return this.#open({ text: this.#empty });
  }

  async openSaved(id: string): Promise<void> {
    const saved = this.store.get(id);
    if (saved) await this.#open({ text: saved.text, saved });
    else this.workspace.notify(Words.gone);
  }

  async openExample(name: string): Promise<void> {
    const request = ++this.#requests, source = await this.#fetch(name);
    if (source && request === this.#requests) await this.#open(source);
  }

  async openFile(file: File): Promise<void> {
    try {
      const text = await readDesign(file);
      await (this.workspace.graded ? this.workspace.design.replace(text) : this.#open({ text }));
    } catch (e) {
      this.workspace.notify((e as Error).message);
    }
  }

  /** Saves a copy and goes on with it. A room or an exercise stays open instead. */
  async duplicate(): Promise<void> {
    const { design, graded } = this.workspace;
    await design.settled();
    const original = design.text.peek(), name = Say.copyOf(nameOf(original));
    // A text with an error can't be renamed.
    const { text } = await design.edited(original, withValue("title", name)).catch(() => ({ text: original }));
    const saved = this.store.save(text);
    if (!saved) this.#cannotSave();
    else if (graded || this.player.inRoom) this.workspace.notify(Say.savedAs(nameOf(text)));
    else await this.#open({ text, saved });
  }

  async remove(id: string): Promise<void> {
    const { store } = this, saved = store.get(id), wasOpen = id === this.saved.peek()?.id;
    if (!saved) return;
    store.remove(id);
    const next = store.last();
    if (wasOpen) await this.#open({ text: next?.text ?? this.#empty, saved: next });
    const restore = (): void => void (store.put(saved) ? wasOpen && this.openSaved(id) : this.workspace.notify(Words.cannotSave));
    this.workspace.notify(Say.deleted(nameOf(saved.text)), { label: Words.undo, go: restore });
  }

  download(): void {
    const text = this.workspace.design.text.peek();
    download(fileName([nameOf(text)], "txt"), new Blob([text], { type: "text/plain" }));
  }

  /** An example, with the canvas's targets in place of its expect lines. */
  async #fetch(name: string): Promise<Source | undefined> {
    try {
      const found = /^system\/[a-z0-9-]+$/.test(name) ? await scenario(name) : undefined;
      if (found) return { text: (await this.workspace.design.edited(found.text, "targets")).text, example: name };
      this.workspace.notify(Say.noExample(name));
    } catch (e) {
      this.workspace.notify(Say.exampleMissing((e as Error).message));
    }
    return undefined;
  }

  async #open(source: Source): Promise<void> {
    this.#requests++;
    if (this.workspace.graded) return this.#leaveExercise(source);
    await this.#show(source);
    this.#address();
    this.onOpen?.();
  }

  #leaveExercise({ text, saved, example }: Source): void {
    if (saved) this.store.setLast(saved.id);
    location.assign(saved ? location.pathname : example ? `${location.pathname}?from=${example}` : linkTo(text, null));
  }

  async #show({ text, saved, example }: Source): Promise<void> {
    const { design, selection, graded } = this.workspace;
    // Pending changes belong to the previous design.
    await design.settled();
    this.#opening++;
    selection.value = undefined;
    await design.open(text);
    this.#opening--;
    this.#text = text;
    if (saved) this.store.setLast(saved.id);
    batch(() => {
      this.saved.value = saved;
      this.status.value = graded ? "exercise" : saved ? "saved" : "unchanged";
      this.example.value = example ? { name: example, text, run: design.description.peek()?.run ?? "" } : undefined;
    });
  }

  #changed(text: string, received: boolean): void {
    if (this.#opening || text === this.#text) return;
    this.#text = text;
    // An exercise keeps its own draft.
    if (!this.workspace.graded) {
      if (received) [this.saved.value, this.status.value] = [undefined, "borrowed"];
      else if (this.status.peek() !== "borrowed" || !this.player.inRoom) this.#save();
    }
    this.#address();
  }

  #save(): void {
    const previous = this.saved.peek(), saved = this.store.save(this.#text, previous);
    if (saved) [this.saved.value, this.status.value] = [saved, "saved"];
    else if (this.status.peek() !== "notSaved") {
      this.status.value = "notSaved";
      this.#cannotSave();
    }
    if (saved && previous && saved.id !== previous.id) this.workspace.notify(Words.forked);
  }

  #cannotSave(): void {
    this.workspace.notify(Words.cannotSave, { label: Words.download, go: () => this.download() });
  }

  /** In a room, the URL names the room instead. */
  #address(): void {
    if (this.player.inRoom) return;
    const example = this.example.peek(), status = this.status.peek();
    setAddress(example && status === "unchanged" ? { example: example.name } : { text: this.#text, id: status === "saved" ? this.saved.peek()?.id : undefined });
  }
}
