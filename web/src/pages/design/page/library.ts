// What the page's menus and its URL do to the open design: it opens saved designs, examples, files and links, and copies and deletes.

import { signal } from "@preact/signals-core";
import type { Draft } from "../../../base/drafts/draft";
import { scenario } from "../../../model/engine/site-scenario";
import { download, fileName } from "../../../features/share/download";
import * as Say from "../../../base/words/design-page";
import { Words } from "../../../base/words/design-page";
import { Words as Shared } from "../../../base/words/drafts";
import { titleOf, withValue } from "../description";
import { part } from "../dom";
import { OpenDesign } from "../open-design";
import type { Workspace } from "../workspace";
import { linksToMoment, linkTo, readAddress, setAddress } from "./address";
import { readDesign } from "./file";

const firstExample = "system/checkout-acks-1";

export const nameOf = (text: string): string => titleOf(text) || Words.untitled;

/** The page's player, which opens rooms and links to moments by itself. */
interface Player {
  readonly inRoom: boolean;
  readonly opened: string | undefined;
}

export class Library {
  readonly open: OpenDesign;
  /** The example that was opened, with the part of its text that decides the run. */
  readonly example = signal<{ name: string; text: string; run: string } | undefined>(undefined);

  readonly #empty = part("empty").dataset["text"] ?? "";
  #requests = 0;

  /** commitTyping: gives the design what the reader has just typed. */
  constructor(private readonly workspace: Workspace, private readonly player: Player, exercise: string | undefined, private readonly commitTyping: () => void) {
    this.open = new OpenDesign(workspace.design, this.#empty, { exercise, inRoom: () => player.inRoom });
  }

  /** Opens the first design. */
  async start(): Promise<void> {
    await this.#openFirst();
    this.open.listeners.add((change) => {
      if (change === "switched") [this.#requests, this.example.value] = [this.#requests + 1, undefined];
      if (change === "followed") this.workspace.notify(this.open.draft.current || this.workspace.graded ? Shared.fromOtherTab : Words.gone);
      this.#address();
    });
    addEventListener("hashchange", () => {
      const address = readAddress();
      this.commitTyping();
      if (address.text !== undefined) void this.open.arrive(address);
      else if (!linksToMoment()) this.#address(); // the skip link
    });
  }

  async #openFirst(): Promise<void> {
    const { player, open } = this, from = new URLSearchParams(location.search).get("from"), address = readAddress();
    if (player.inRoom) return open.openText(player.opened ?? this.#empty, "room");
    const moment = linksToMoment() && player.opened !== this.#empty ? player.opened : undefined;
    if (await open.arrive({ ...address, text: address.text ?? moment })) return;
    const last = from === null ? open.saved.last() : undefined;
    if (last) return open.openDraft(last).then(() => this.#address());
    const name = from ?? firstExample, text = await this.#fetch(name);
    await (text === undefined ? open.openText(this.#empty) : this.#showExample(name, text));
  }

  /** In an exercise, this and the other ways to open a design of the canvas leave the page. */
  async create(): Promise<void> {
    if (this.workspace.graded) location.assign(linkTo(this.#empty, null));
    else await this.open.openText(this.#empty);
  }

  async openSaved(draft: Draft): Promise<void> {
    if (!draft.current) return this.workspace.notify(Words.gone);
    if (!this.workspace.graded) return this.open.openDraft(draft);
    this.open.saved.setLast(draft);
    location.assign(location.pathname);
  }

  async openExample(name: string): Promise<void> {
    const request = ++this.#requests, text = await this.#fetch(name);
    if (text === undefined || request !== this.#requests) return;
    if (this.workspace.graded) return location.assign(`${location.pathname}?from=${name}`);
    await this.#showExample(name, text);
    this.#address();
  }

  async openFile(file: File): Promise<void> {
    try {
      const text = await readDesign(file);
      this.commitTyping();
      await this.open.openText(text, "file");
    } catch (e) {
      this.workspace.notify((e as Error).message);
    }
  }

  /** Saves a copy and goes on with it. A room or an exercise stays open instead. */
  async duplicate(): Promise<void> {
    const { design, graded } = this.workspace, copy = this.open.saved.drafts.separate();
    await design.settled();
    const original = design.text.peek(), name = Say.copyOf(nameOf(original));
    // A text with an error can't be renamed.
    const { text } = await design.edited(original, withValue("title", name)).catch(() => ({ text: original }));
    if (!copy.replace(text)) this.workspace.notify(Shared.notSaved, { label: Words.download, go: () => this.download() });
    else if (graded || this.player.inRoom) this.workspace.notify(Say.savedAs(nameOf(text)));
    else await this.open.openDraft(copy);
  }

  async remove(draft: Draft): Promise<void> {
    const { open } = this, { current } = draft, wasOpen = draft.id === open.draft.id;
    if (!current) return;
    const restore = draft.erase(), next = open.saved.last();
    if (wasOpen) await (next ? open.openDraft(next) : this.create());
    const undo = (): void => void (restore() ? wasOpen && this.openSaved(draft) : this.workspace.notify(Shared.notSaved));
    this.workspace.notify(Say.deleted(nameOf(current.text)), { label: Words.undo, go: undo });
  }

  download(): void {
    const text = this.workspace.design.text.peek();
    download(fileName([nameOf(text)], "txt"), new Blob([text], { type: "text/plain" }));
  }

  /** An example's text, with the canvas's targets in place of its expect lines. */
  async #fetch(name: string): Promise<string | undefined> {
    try {
      const found = /^system\/[a-z0-9-]+$/.test(name) ? await scenario(name) : undefined;
      if (found) return (await this.workspace.design.edited(found.text, "targets")).text;
      this.workspace.notify(Say.noExample(name));
    } catch (e) {
      this.workspace.notify(Say.exampleMissing((e as Error).message));
    }
    return undefined;
  }

  async #showExample(name: string, text: string): Promise<void> {
    await this.open.openText(text);
    this.example.value = { name, text, run: this.workspace.design.description.peek()?.run ?? "" };
  }

  /** In a room, the URL names the room instead. */
  #address(): void {
    if (!this.player.inRoom) setAddress(this.open.address, this.open.status === "unchanged" ? this.example.peek()?.name : undefined);
  }
}
