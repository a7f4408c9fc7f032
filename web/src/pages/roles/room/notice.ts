// The bar under a screen's header, for what can't wait: the connection, a countdown, or a table that has moved on.

import { h, setAttr, setText } from "../../../base/dom/dom";
import type { Line } from "../../../clients/room-client/model";
import { Words } from "../../../base/words/tables";

export interface Message {
  readonly kind: "offline" | "sending" | "refused" | "behind" | "countdown" | "waiting" | "named";
  readonly text: string;
  /** Changes every second, so screen readers don't announce it. */
  readonly timer?: string | undefined;
}

/** Returns what is wrong with the connection or the server, if anything. */
export function trouble({ is, say }: Line): Message | undefined {
  if (is === "lost") return { kind: "offline", text: Words.offline };
  return (is === "saving" || is === "down") && say ? { kind: "offline", text: say } : undefined;
}

/** Says who will see a player's choices. They are in the room's log, under the player's name. */
export const namedNotice = (isClass: boolean): string => (isClass ? Words.namedInClass : Words.namedWithFriends);

export class Notice {
  readonly #text = h("span", { role: "status" });
  readonly #timer = h("span", { role: "timer" });
  readonly element: HTMLElement;

  constructor(button?: HTMLElement) {
    this.element = h("div", { class: "rp-notice" }, h("p", {}, this.#text, " ", this.#timer), button);
  }

  show(message: Message | undefined): void {
    setAttr(this.element, "data-kind", message?.kind);
    setText(this.#text, message?.text ?? "");
    setText(this.#timer, message?.timer ?? "");
  }
}
