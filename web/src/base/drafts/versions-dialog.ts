// The Earlier versions dialog: a list of a draft's versions and its subject's other drafts, beside the text of the chosen one.

import css from "../../../styles/versions.css";
import { fill, h, newId, setText } from "../dom/dom";
import { LazyStyles } from "../dom/lazy-styles";
import * as Say from "../words/versions";
import { Words } from "../words/versions";
import { Words as Shared } from "../words/drafts";
import type { Draft } from "./draft";
import { Drafts, mainId } from "./drafts";
import { charactersMax, versionsMax, type Version } from "./versions";
import type { VersionsHost } from "./versions-host";

const styles = new LazyStyles(css);

interface Entry extends Version {
  /** Set if it is the current text of another draft. */
  readonly draft?: Draft;
}

class VersionsDialog {
  readonly element: HTMLDialogElement;
  readonly #list = h("div", { class: "list" });
  readonly #preview = h("pre", { tabindex: 0, role: "region", "aria-label": Words.preview });
  readonly #use = h("button", { type: "button", class: "ql-b main", click: () => this.#apply() });
  readonly #delete = h("button", { type: "button", class: "ql-b", click: () => this.#erase() }, Words.deleteDraft);
  readonly #note = h("p", { class: "note", role: "status" });
  readonly #group = newId();
  #chosen: Entry | undefined;

  constructor(private readonly host: VersionsHost) {
    const title = newId(), close = h("button", { type: "button", class: "ql-b", click: () => this.element.close() }, Words.close);
    // The shortcuts of a figure or a canvas must not act on what the dialog covers.
    this.element = h("dialog", { class: "ql-versions", "aria-labelledby": title, keydown: (e) => e.stopPropagation(), close: () => this.element.remove() },
      h("h2", { id: title }, Shared.earlier), this.#list, this.#preview, this.#note, h("div", { class: "buttons" }, this.#delete, close, this.#use));
  }

  #readable(text: string | undefined): string {
    return text === undefined ? "" : (this.host.show?.(text) ?? text);
  }

  get #current(): string | undefined {
    return this.host.text?.() ?? this.host.draft().current?.text;
  }

  /** The lines of a version that the editor lacks. */
  #missing(text: string): string[] {
    const known = new Set(this.#readable(this.#current).split("\n"));
    return text.split("\n").filter((line) => line.trim() !== "" && !known.has(line));
  }

  draw(): void {
    const draft = this.host.draft(), current = this.#current, earlier = [draft.current ?? [], draft.earlier].flat().filter(({ text }) => text !== current);
    const others = (this.host.open ? new Drafts(draft.subject).list() : []).flatMap((d): Entry[] => (d.id !== draft.id && d.current ? [{ ...d.current, draft: d }] : []));
    const first = earlier[0] ?? others[0];
    const section = (title: string, entries: readonly Entry[]): HTMLElement | false =>
      entries.length > 0 && h("fieldset", {}, h("legend", {}, title), ...entries.map((entry) => this.#row(entry, entry === first)));
    fill(this.#list, section(Words.thisDraft, earlier), section(Words.otherDrafts, others), !first && h("p", {}, Words.none));
    setText(this.#note, draft.saved ? Say.limits(versionsMax, charactersMax) : Shared.notSaved);
    this.#choose(first);
  }

  #row(entry: Entry, checked: boolean): HTMLElement {
    const text = this.#readable(entry.text), [sample = text.trim().split("\n")[0]] = this.#missing(text);
    return h("label", {}, h("input", { type: "radio", name: this.#group, checked, change: () => this.#choose(entry) }),
      h("span", {}, h("b", {}, Say.saved(entry.at)), text === entry.text && ` · ${Say.lines(text.trimEnd().split("\n").length)}`, h("small", {}, sample?.trim())));
  }

  #choose(entry: Entry | undefined): void {
    const text = this.#readable(entry?.text), differs = new Set(this.#missing(text));
    this.#chosen = entry;
    this.#preview.hidden = this.#use.hidden = !entry;
    this.#delete.hidden = !entry?.draft || entry.draft.id === mainId;
    setText(this.#use, entry?.draft ? Words.openDraft : Words.restore);
    fill(this.#preview, ...text.split("\n").map((line) => (differs.has(line) ? h("mark", {}, `${line}\n`) : `${line}\n`)));
    this.#preview.scrollTop = (this.#preview.querySelector("mark")?.offsetTop ?? 0) - this.#preview.clientHeight / 4;
  }

  #apply(): void {
    const entry = this.#chosen;
    this.element.close();
    if (entry?.draft) this.host.open?.(entry.draft);
    else if (entry) this.host.restore(entry.text);
  }

  #erase(): void {
    const restore = this.#chosen?.draft?.erase();
    this.draw();
    const undo = h("button", { type: "button", class: "ql-b", click: () => (restore?.() ? this.draw() : setText(this.#note, Shared.notSaved)) }, Words.undo);
    fill(this.#note, `${Words.deleted} `, undo);
    undo.focus();
  }
}

/** Opens the dialog in the document or the shadow root of the element that asked for it. */
export function showVersions(host: VersionsHost, opener: HTMLElement): void {
  const dialog = new VersionsDialog(host), root = opener.getRootNode();
  (root instanceof ShadowRoot ? root : document.body).append(dialog.element);
  styles.on(dialog.element);
  dialog.element.showModal();
  dialog.draw();
  dialog.element.querySelector<HTMLElement>("input:checked")?.focus();
}
