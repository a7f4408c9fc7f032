// The way into a room.

import type { Figure } from "../../figure/figure";
import { Core } from "./core";
import type { Pass, Room, Screen } from "../../clients/room-client/model";
import { showUnsent } from "./unsent-notice";

/** What a room needs of a <quorum-lab>. The element loads this code, so importing its class would make a cycle. */
export interface Lab extends HTMLElement {
  readonly figure: Figure | undefined;
  room: Room | undefined;
  wake(): void;
  renew(): void;
  runFragment(): Promise<string> | undefined;
}

/** Puts the room into a <quorum-lab controls="full" room>, which is in the page. While that is inert, nobody sees it yet. */
export function enter(pass: Pass | Screen, lab: HTMLElement): Core {
  const element = lab as Lab;
  element.wake();
  const { figure } = element;
  if (!figure) throw new TypeError(lab.localName);
  const room = new Core(pass, figure, !lab.inert);
  element.addEventListener("ql-moment", () => room.painted());
  element.room = room;
  showUnsent(room);
  return room;
}
