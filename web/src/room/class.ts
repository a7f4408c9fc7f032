// What a teacher has on the room's own page: the Teach drawer, and in the bar how many students are connected.

import * as Say from "../words/class";
import { Words } from "../words/class";
import { saveSession } from "./leaving";
import type { Pass, Room } from "./model";
import type { Face, Places } from "./places";
import { Outside, Status } from "./status";
import { TeachDrawer } from "./teach-drawer";

/** The tab's other pages have the code in sight, as long as there is a class (page/class-code.ts). */
function taughtHere(code: string | undefined): void {
  try {
    if (code) sessionStorage.setItem("ql-class", code);
    else sessionStorage.removeItem("ql-class");
  } catch {
    // Then only the room has it.
  }
}

export class Class implements Face {
  readonly #drawer: TeachDrawer;
  readonly #status: Status;
  readonly #outside: Outside;
  #taught: string | undefined;

  constructor(private readonly room: Room, places: Places, pass: Pass | undefined) {
    this.#drawer = new TeachDrawer(room, places, pass, places.invitation);
    this.#status = new Status(room, () => this.#class());
    this.#outside = new Outside(room, () => saveSession(room));
    places.is.append(this.#status.element);
    places.notices.prepend(this.#outside.element);
  }

  #class(): string {
    const all = this.room.people.filter((p) => !p.out && p.p !== this.room.me), here = all.filter((p) => p.here).length;
    if (!all.length) return Words.nobodyYet;
    return here === all.length ? Say.allInStep(here) : Say.someHere(here, all.length);
  }

  update(): void {
    const { line, code } = this.room, taught = line.is === "ended" ? undefined : code;
    if (taught !== this.#taught) taughtHere((this.#taught = taught));
    for (const part of [this.#status, this.#outside, this.#drawer]) part.update();
  }

  close(): void {
    this.#status.close();
    this.#drawer.close();
    this.#outside.element.remove();
  }
}
