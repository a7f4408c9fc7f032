// One console: a title, a transcript, the statements that are queued, and a prompt.

import type { StageConsole } from "../../base/bridge/schema";
import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { epochClass } from "../../drawing/draw/ink";
import type { View } from "../../model/view/view";
import { Words } from "../../base/words/console";
import * as Say from "../../base/words/console";
import { Input } from "./input";
import { quote } from "./quote";
import type { Runner } from "./runner";
import { Transcript } from "./transcript";

/** Whether the figure's tools include an action line's verb or, for a command, its name. */
function allows({ tools }: View, line: string | undefined): boolean {
  const [verb = "", , command = ""] = line?.split(" ") ?? [];
  return verb !== "" && (!tools || tools.has(verb) || (verb === "command" && tools.has(command)));
}

export class Console {
  readonly #title = h("b");
  readonly #note = h("span");
  readonly #transcript = new Transcript();
  readonly #refusal = h("p", { class: "refusal fault", role: "alert" });
  readonly #prompt = h("span", { class: "prompt" });
  readonly #input = new Input((text) => this.#run(`${this.#shown?.action} ${quote(text)}`));
  readonly #enter = h("button", { type: "button", class: "ql-b quiet", click: () => void this.#input.submit() }, Words.run);
  readonly #busy = h("span", { class: "busy" });
  readonly #queued = h("ol", { class: "queued" });
  readonly #examples = h("select", { class: "ql-in", change: () => this.#pickExample() });
  readonly #next = h("button", { type: "button", class: "ql-b main", click: () => this.#runNext() }, Words.runNext);
  readonly #script = h("div", { class: "script" }, this.#queued, this.#next);
  readonly element = h("div", { role: "group" },
    h("div", { class: "head" }, this.#title, this.#note, this.#examples),
    h("div", { class: "screen" }, this.#transcript.element, this.#refusal),
    this.#script,
    h("div", { class: "entry" }, this.#prompt, this.#input.element, this.#enter, this.#busy),
  );
  #shown: StageConsole | undefined;
  #key = "";

  constructor(private readonly runner: Runner) {}

  update(c: StageConsole, view: View): void {
    const types = allows(view, c.action), steps = allows(view, c.next), key = JSON.stringify([c, types, steps]), { title, queued, examples } = c, was = this.#shown;
    setAttr(this.#transcript.element, "aria-live", view.playing ? "off" : "polite");
    if (key === this.#key) return;
    [this.#key, this.#shown] = [key, c];
    if (title !== was?.title) this.#name(title);
    if (c.busy !== was?.busy) setText(this.#refusal, "");
    setAttr(this.element, "class", `console${epochClass(c.ink)}${c.busy ? " is-busy" : ""}`);
    setText(this.#note, c.note ?? "");
    setText(this.#prompt, c.prompt ?? "");
    setText(this.#busy, c.busy ?? "");
    this.#transcript.show(c.lines ?? []);
    if (queued.join("\n") !== was?.queued.join("\n")) fill(this.#queued, ...queued.map((text) => h("li", { title: text }, text)));
    setAttr(this.#queued, "tabindex", queued.length ? "0" : undefined);
    if (examples.join("\n") !== was?.examples.join("\n")) fill(this.#examples, ...[Words.examples, ...examples].map((text) => h("option", {}, text)));
    for (const e of [this.#input.element, this.#enter]) e.toggleAttribute("hidden", !types);
    this.#examples.toggleAttribute("hidden", !types || !examples.length);
    // Keep the focus in the console when the button that has it goes away.
    if (!queued.length && (this.element.getRootNode() as Document | ShadowRoot).activeElement === this.#next) this.#transcript.element.focus({ preventScroll: true });
    this.#next.toggleAttribute("hidden", !steps || !queued.length);
    this.#script.toggleAttribute("hidden", !queued.length);
    setAttr(this.#next, "aria-disabled", c.busy ? "true" : undefined);
  }

  #name(title: string): void {
    setText(this.#title, title);
    const labels: [Element, string][] = [
      [this.element, title], [this.#transcript.element, Say.transcript(title)], [this.#input.element, Say.input(title)], [this.#enter, Say.run(title)],
      [this.#queued, Say.queued(title)], [this.#examples, Say.examples(title)], [this.#next, Say.runNext(title)],
    ];
    for (const [e, label] of labels) setAttr(e, "aria-label", label);
  }

  async #run(line: string): Promise<boolean> {
    setText(this.#refusal, "");
    const refusal = await this.runner.run(this.#shown?.node ?? "", line);
    setText(this.#refusal, refusal ?? "");
    return refusal === undefined;
  }

  #runNext(): void {
    if (this.#shown?.next) void this.#run(this.#shown.next);
  }

  #pickExample(): void {
    const text = this.#shown?.examples[this.#examples.selectedIndex - 1];
    this.#examples.selectedIndex = 0;
    if (text) this.#input.offer(text);
  }
}
