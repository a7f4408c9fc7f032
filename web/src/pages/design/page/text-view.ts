// The design's text, and the switch between it and the diagram.

import { effect, signal } from "@preact/signals-core";
import { fill, h, setAttr } from "../../../base/dom/dom";
import type { CodeEditor } from "../../lab/code-editor";
import * as Say from "../../../base/words/design-page";
import { Words } from "../../../base/words/design-page";
import { part } from "../dom";
import type { Typing } from "../run/runs";
import type { Workspace } from "../workspace";
import { closeMenus } from "./menu";
import { linesOf } from "./selection";

/** The pause in typing after which the design runs, in ms. */
const typingDelayMs = 600;

export class TextView implements Typing {
  /** "diagram", "text" or "both". */
  readonly view = signal("diagram");
  readonly #editor = signal<CodeEditor | undefined>(undefined);
  #loading: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** What the editor shows, or will show. */
  #text = "";

  /** onType: called at each keystroke. */
  constructor(private readonly workspace: Workspace, private readonly onType: (text: string) => void) {
    const { design, selection } = workspace, switches = [...document.querySelectorAll<HTMLElement>(".ql-design-bar [data-shows]")];
    for (const button of switches) button.addEventListener("click", () => (closeMenus(), (this.view.value = button.dataset["shows"] ?? "")));
    part("editor").addEventListener("focusout", () => this.commit());
    document.addEventListener("design-show-text", (e) => void this.goTo((e as CustomEvent<{ line?: number } | null>).detail?.line ?? 0));
    effect(() => {
      const view = this.view.value;
      part("page").dataset["view"] = view;
      for (const button of switches) setAttr(button, "aria-pressed", String(button.dataset["shows"] === view));
      if (view !== "diagram") void this.#load();
    });
    design.listeners.add((text) => this.setText(text));
    let marked = "";
    effect(() => {
      const problem = design.problem.value, description = design.description.value, selected = selection.value;
      const lines = (!problem && selected && description && linesOf(selected, description)) || [];
      // The editor needs the text before its lines can be marked.
      if (marked !== design.text.value) this.setText((marked = design.text.value));
      this.#editor.value?.annotate({ executed: lines.map((line) => ({ line, effect: "" })), suspect: 0, problem: problem?.line ? problem : undefined });
      if (lines.length && !this.#editor.value?.focused) this.#editor.value?.reveal(lines);
      fill(part("problem"), problem && h("button", { type: "button", click: () => void this.goTo(problem.line) }, Say.onLine(problem.line, problem.text)));
    });
  }

  /** The text, if the reader has typed something that the design doesn't have yet. */
  get typed(): string | undefined {
    return this.#timer === undefined ? undefined : this.#text;
  }

  /** Shows a text, unless the reader has typed on since. */
  setText(text: string): void {
    if (this.#timer !== undefined || text === this.#text) return;
    this.#text = text;
    this.#editor.peek()?.update(text);
  }

  commit(): void {
    const { typed } = this;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (typed !== undefined) void this.workspace.design.replace(typed, true);
  }

  /** Starts on another design, so that the editor's Undo can't bring back the previous one. A text with an error opens on its line. */
  restart(): void {
    const { text, problem } = this.workspace.design, line = problem.peek()?.line;
    clearTimeout(this.#timer);
    this.#editor.peek()?.destroy();
    [this.#timer, this.#loading, this.#text] = [undefined, undefined, text.peek()];
    this.#editor.value = undefined;
    if (line !== undefined) {
      // The diagram has nothing to show for it.
      this.view.value = "text";
      void this.goTo(line);
    } else if (this.view.peek() !== "diagram") void this.#load();
  }

  async goTo(line: number): Promise<void> {
    if (this.view.peek() === "diagram") this.view.value = this.workspace.narrow.peek() ? "text" : "both";
    await this.#load();
    this.#editor.peek()?.goTo(line);
  }

  #load(): Promise<void> {
    const loading: Promise<void> = (this.#loading ??= import("./text-editor").then(({ createEditor }) => {
      if (this.#loading !== loading) return;
      const host = h("div", { "data-keys": Words.editorKeys });
      fill(part("editor"), host);
      this.#editor.value = createEditor(host, this.#text, (text) => this.#edited(text), () => this.commit());
    }, () => {
      this.#loading = undefined;
      fill(part("editor"), h("p", { role: "alert" }, Words.editorMissing));
    }));
    return loading;
  }

  #edited(text: string): void {
    if (text === this.#text) return;
    this.#text = text;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.commit(), typingDelayMs);
    this.onType(text);
  }
}
