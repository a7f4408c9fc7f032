// The dialog behind the Hand in bar. It shows one view at a time, and redraws it when the session changes.

import { h } from "../../../base/dom/dom";
import type { Refusal } from "../../../clients/room-client/model";
import { nickname } from "../../../clients/room-client/nickname";
import type { Session } from "./session";
import { explain } from "./status";
import { views, type Context, type View } from "./views";

export class Dialog implements Context {
  name: string;
  failure = "";
  busy = false;

  readonly #element = h("dialog", { class: "ql-menu ql-hand-in-dialog", "aria-labelledby": "hand-in-heading", close: () => this.#onClose() });
  /** The latest view. Only the element knows whether it is still open: Escape closes it at once, and the close event comes later. */
  #view: View = "handIn";
  /** A copy of the content as it was built. */
  #drawn: Node | undefined;

  constructor(readonly session: Session) {
    this.name = session.joiningAs ?? nickname.kept;
    document.body.append(this.#element);
  }

  open(view: View, failure = ""): void {
    const { session } = this;
    if (view === "handIn" && !session.delivering) session.stopTrying();
    // The teacher may have moved the deadline.
    if ((view === "handIn" || view === "details") && !session.delivering && !session.problem) void session.refresh();
    if (view === "link") void session.saveDraft();
    this.#show(view, failure);
  }

  /** Shows a view unasked, unless the dialog is already open. */
  interrupt(view: View): void {
    if (!this.#element.open) this.#show(view, "");
  }

  #show(view: View, failure: string): void {
    this.#view = view;
    this.failure = failure;
    this.#draw();
  }

  close(): void {
    this.#element.close();
  }

  #onClose(): void {
    if (this.#element.open) return;
    this.#element.replaceChildren();
  }

  run(action: () => Promise<unknown>): void {
    if (this.busy) return;
    [this.busy, this.failure] = [true, ""];
    this.render();
    void action().catch((why: Refusal) => (this.failure = explain(why))).finally(() => {
      this.busy = false;
      this.render();
    });
  }

  /** Redraws the dialog if it is open. */
  render(): void {
    if (this.#element.open) this.#draw();
  }

  #draw(): void {
    const dialog = this.#element, content = views[this.#view](this);
    // Leave the focus, the selection and the keyboard alone unless something has changed.
    if (dialog.open && this.#drawn?.isEqualNode(content)) return;
    this.#drawn = content.cloneNode(true);
    const focused = dialog.contains(document.activeElement) ? document.activeElement : null;
    dialog.replaceChildren(content);
    if (!dialog.open) dialog.showModal();
    const same = [...content.querySelectorAll<HTMLElement>("input, button")].find((e) => e.isEqualNode(focused));
    (same ?? content.querySelector<HTMLElement>("[autofocus]") ?? content.querySelector("h2"))?.focus();
  }
}
