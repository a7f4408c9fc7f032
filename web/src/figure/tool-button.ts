// A button above the space-time diagram that toggles a tool below it. The tool is loaded on first use.

import { h, setAttr } from "../base/dom/dom";
import type { View } from "../model/view/view";

interface Host {
  readonly diagram: { readonly element: HTMLElement };
  shown(): View | undefined;
}

/** A panel that opens below the diagram. */
interface Tool {
  readonly element: HTMLElement;
  focus(): void;
  update(view: View): void;
}

export class ToolButton {
  readonly #button: HTMLElement;
  #tool: Tool | undefined;

  /** open: loads the tool, and passes it a callback that closes it. */
  constructor(private readonly host: Host, name: string, label: string, help: string, private readonly open: (close: () => void) => Promise<Tool>) {
    this.#button = h("button", { type: "button", class: `ql-b quiet tiny tool ${name}`, title: help, "aria-expanded": "false", click: () => void this.#toggle() }, label);
    // Insert it before the clock selector, if there is one, so that the selector stays next to the window label.
    host.diagram.element.querySelector(".clocks, small")?.before(this.#button);
    this.#button.parentElement?.classList.add("tooled"); // a :has() selector would slow down every style recalculation
  }

  /** offered: whether the tool applies to this run. */
  update(view: View, offered = true): void {
    this.#button.hidden = !offered;
    if (!offered && this.#tool) void this.#toggle();
    this.#tool?.update(view);
  }

  async #toggle(): Promise<void> {
    if (this.#tool) {
      this.#tool.element.remove();
      this.#tool = undefined;
      setAttr(this.#button, "aria-expanded", "false");
      this.#button.focus({ preventScroll: true });
      return;
    }
    const tool = await this.open(() => void this.#toggle()), view = this.host.shown();
    this.#tool = tool;
    this.host.diagram.element.after(tool.element);
    setAttr(this.#button, "aria-expanded", "true");
    if (view) tool.update(view);
    tool.focus();
  }
}
