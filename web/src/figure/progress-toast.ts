// A progress message over a figure. It is positioned absolutely, so it causes no layout shift.

import { h, setText } from "../base/dom/dom";

export class ProgressToast {
  readonly #amount = h("span", { class: "num", "aria-hidden": "true" });
  readonly #status = h("span", { role: "status" });
  readonly #bar: HTMLProgressElement;
  readonly element: HTMLElement;

  /** label: the name of the progress bar. */
  constructor(private readonly figure: HTMLElement, label: string, button?: HTMLElement) {
    this.#bar = h("progress", { max: 1, "aria-label": label });
    this.element = h("div", { class: "ql-toast" }, h("div", {}, this.#amount, this.#status, this.#bar), button);
    Object.assign(this.#bar.style, { width: "100%", height: "4px", marginTop: "4px", accentColor: "var(--ql-accent)" });
    Object.assign(this.element.style, { position: "absolute", zIndex: "3", translate: "-50% -100%", width: "max-content", maxWidth: "calc(100% - 16px)", boxSizing: "border-box", padding: "4px 12px 6px", borderLeftColor: "var(--ql-accent)" });
  }

  /** amount changes too often for screen readers, which get only status. Without done, a fraction, there is no bar. */
  show(amount: string, status: string, done: number | undefined): void {
    setText(this.#amount, amount);
    setText(this.#status, status);
    this.#bar.style.display = done === undefined ? "none" : "block";
    this.#bar.value = done ?? 0;
    this.#position();
  }

  /**
   * Positions it at the bottom of the cluster diagram, where there is usually room, but no lower than the first screenful. Before the figure
   * is live, it uses the prerendered diagram.
   */
  #position(): void {
    const { figure, element } = this, root = figure.getRootNode();
    if (!(root instanceof ShadowRoot)) return;
    const picture = root.host.querySelector("ql-first .cluster") ?? root.querySelector("ql-first .cluster") ?? figure.querySelector(".cluster");
    const { left, top, width } = root.host.getBoundingClientRect(), at = picture?.getBoundingClientRect();
    element.style.left = `${at?.width ? at.left + at.width / 2 - left : width / 2}px`;
    element.style.top = `${Math.max(Math.min((at?.bottom ?? 0) - top, 0.7 * innerHeight), 64)}px`;
    if (!element.isConnected) root.append(element);
  }
}
