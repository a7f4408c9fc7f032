// Adds a room's controls to a page, and replaces them when the participant's role changes. Every kind of page uses it.

import options from "../../../styles/options.css";
import classroom from "../../../styles/room-class.css";
import drawer from "../../../styles/room-drawer.css";
import ended from "../../../styles/room-over.css";
import seat from "../../../styles/room-seat.css";
import toggle from "../../../styles/switch.css";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { ClassDrawer } from "./class-drawer";
import type { PlanRoom } from "./class-plan";
import { Guest } from "./guest";
import { leaveWhenOver } from "./meeting-exit";
import type { Pass } from "../../clients/room-client/model";
import { Notices } from "./notices";
import type { Face, PagePlaces } from "./places";
import { roleOf, screens, type PageKind, type Role, type ScreenChoice } from "./screens";
import { StageFit } from "./stage-fit";

/** The room's own page has these in room.css. */
export const controlStyles = new LazyStyles(options + toggle + classroom + drawer + seat + ended);

export interface ControlsPage extends Omit<PagePlaces, "notices"> {
  /** Whether the page was opened as a projector. */
  readonly projects?: boolean;
  /** The controls that differ from page to page. */
  readonly own: Partial<Record<"projected" | "ended", (places: PagePlaces) => Face>>;
}

export class Controls {
  role: Role | undefined;
  readonly #notices: Notices;
  readonly #fit: StageFit | undefined;
  #shown: Face | undefined;

  constructor(private readonly room: PlanRoom, private readonly page: ControlsPage, private readonly pass: Pass | undefined) {
    this.#notices = new Notices(room, page.run);
    this.#fit = page.run && !page.projects ? new StageFit(page.run.lab, page.main, this.#notices.element) : undefined;
    page.main.prepend(this.#notices.element);
    if (pass?.class) leaveWhenOver(room, pass);
  }

  update(kind: PageKind): void {
    const { room, page } = this, role = roleOf(room, page.projects ?? false, this.role);
    if (role && role !== this.role) {
      this.role = role;
      this.#shown?.close();
      this.#shown = this.#create(screens[kind][role]);
    }
    page.run?.annex.update(room.view?.narrow ?? false);
    this.#shown?.update();
    this.#notices.update();
    this.#fit?.update();
  }

  #create({ controls }: ScreenChoice): Face | undefined {
    const places: PagePlaces = { ...this.page, notices: this.#notices.element };
    if (controls === "class") return new ClassDrawer(this.room, places, this.pass);
    if (controls === "tasks") return new Guest(this.room, places, this.pass);
    return this.page.own[controls]?.(places);
  }
}
