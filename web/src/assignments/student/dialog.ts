// The dialog behind the Hand in bar. It shows one view at a time, and redraws it when the session changes.

import { h } from "../../dom/dom";
import type { Refusal } from "../../room/model";
import { nickname } from "../../room/nickname";
import type { Session } from "./session";
import { explain } from "./status";
import { views, type Context, type View } from "./views";

export class Dialog implements Context {
  name: string;
  failure = "";
  busy = false;
  linkOwner: string | undefined;
  /** Called when the student closes the dialog. */
  closed: () => void = () => undefined;

  readonly #element = h("dialog", { class: "ql-menu ql-hand-in-dialog", "aria-labelledby": "hand-in-heading", close: () => this.#onClose() });
  #view: View | undefined;
  /** A copy of the content as it was built. */
  #drawn: Node | undefined;

  constructor(readonly session: Session, readonly signOut: Context["signOut"]) {
    this.name = session.joiningAs ?? nickname.kept;
    document.body.append(this.#element);
  }

  open(view: View, failure = ""): void {
    const { session } = this;
    [this.#view, this.failure] = [view, failure];
    if (view === "handIn" && !session.delivering) session.stopTrying();
    // The teacher may have moved the deadline.
    if ((view === "handIn" || view === "details") && !session.delivering && !session.problem) void session.refresh();
    if (view === "link" || view === "signOut") void session.saveDraft();
    this.render();
  }

  /** Shows a view unasked, unless the dialog is already open. */
  interrupt(view: View): void {
    if (!this.#view) [this.#view, this.failure] = [view, ""];
    this.render();
  }

  close(): void {
    this.#view = undefined;
    this.#element.close();
  }

  #onClose(): void {
    if (this.#element.open) return;
    this.#view = undefined;
    this.#element.replaceChildren();
    this.closed();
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

  render(): void {
    if (!this.#view) return;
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
