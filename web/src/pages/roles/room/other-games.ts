// The buttons, after a table's last round, with which a host takes the room to another protocol.

import { h } from "../../../base/dom/dom";
import type { Refusal } from "../../../clients/room-client/model";
import { openTables } from "../../../assembly/room/tables-opening";
import { Words } from "../../../base/words/tables";
import type { Game } from "./game";

export function otherGames({ room, page }: Game): HTMLElement {
  const buttons = page.others().map(({ protocol, title }) => {
    const click = (): void => {
      if ("secret" in room.pass) openTables(protocol, title, room.isClass, room.pass).catch((why: Refusal) => page.fail(why.say));
    };
    return h("button", { type: "button", class: "ql-b", "data-do": `switch-${protocol}`, click }, title);
  });
  return h("section", { class: "rp-switch", hidden: !buttons.length },
    h("h2", {}, Words.switchTo), h("p", { class: "small dim" }, Words.switchHelp), h("div", { class: "ql-choices" }, ...buttons));
}
