// The classes that this browser has a teacher's key for. One is selected, and "Start class" starts its meeting.

import { overview } from "../../clients/class-client/api";
import { forgetClass, membership, memberships, remember, type Membership } from "../../clients/class-client/keys";
import { goToMeeting } from "../../clients/class-client/meeting";
import { newClass } from "../../assembly/class-ui/new-class";
import { fill, h } from "../../base/dom/dom";
import type { Refusal } from "../../clients/room-client/model";
import { card, isLost, type OwnClass } from "./card";
import { openClass } from "./open-class";
import { part } from "./part";
import { nextPlan, type Plan } from "./progress";
import type { Topics } from "./topics";

async function load(stored: Membership): Promise<OwnClass> {
  try {
    const fresh = await overview(stored), teacher = { ...stored, name: fresh.name, code: fresh.code };
    // Another tab may have removed or replaced the key meanwhile.
    if (membership("teacher", stored.id)?.key === stored.key) remember(teacher);
    return { teacher, overview: fresh };
  } catch (e) {
    return { teacher: stored, refusal: e as Refusal };
  }
}

function lastActive({ overview: o }: OwnClass): number {
  if (!o) return 0;
  return o.live ? o.now : o.meetings.at(-1)?.started ?? o.created;
}

export class Classes {
  readonly #picker = part<HTMLSelectElement>("class");
  /** Sorted by name. */
  #all: readonly OwnClass[] = [];
  #chosen: string | undefined;
  /** Counts the refreshes, so that a slow one can't overwrite a later one. */
  #refreshes = 0;

  constructor(private readonly topics: Topics) {
    for (const [name, ask] of [["new", newClass], ["open", openClass]] as const) {
      part(name).addEventListener("click", () => void this.#add(ask));
      part(name).removeAttribute("disabled");
    }
    this.#picker.addEventListener("change", () => this.#select(this.#picker.value));
    topics.onStart((plan) => void this.#start(plan));
  }

  /** Shows what is stored at once, then what the server says. chosen is the ID of a class to select. */
  async refresh(chosen = this.#chosen): Promise<void> {
    const turn = ++this.#refreshes, stored = memberships("teacher").sort((a, b) => a.name.localeCompare(b.name));
    this.#chosen = chosen;
    this.#all = stored.map((teacher) => this.#all.find((own) => own.teacher.key === teacher.key) ?? { teacher });
    this.#draw();
    const loaded = await Promise.all(stored.map(load));
    if (turn !== this.#refreshes) return;
    this.#all = loaded;
    this.#draw();
  }

  get #usable(): OwnClass[] {
    return this.#all.filter((own) => !isLost(own));
  }

  /** The class that the teacher chose, or else the one that was active last. */
  get #selected(): OwnClass | undefined {
    const usable = this.#usable.sort((a, b) => lastActive(b) - lastActive(a));
    return usable.find((own) => own.teacher.id === this.#chosen) ?? usable[0];
  }

  #select(id: string): void {
    this.#chosen = id;
    history.replaceState(history.state, "", `#class=${id}`);
    this.#draw();
  }

  async #add(ask: () => Promise<Membership | undefined>): Promise<void> {
    const teacher = await ask();
    if (!teacher) return;
    this.#select(teacher.id);
    await this.refresh();
  }

  async #start(plan: Plan): Promise<void> {
    const teacher = this.#selected?.teacher ?? await newClass();
    if (teacher) location.assign(`/teach/${encodeURIComponent(plan.id)}#start=${teacher.id}`);
  }

  async #enter(teacher: Membership): Promise<void> {
    try {
      const entered = await goToMeeting(teacher);
      if (!entered) await this.refresh();
    } catch (e) {
      this.#all = this.#all.map((own) => (own.teacher.id === teacher.id ? { teacher, refusal: e as Refusal } : own));
      this.#draw();
    }
  }

  #forget(id: string): void {
    forgetClass("teacher", id);
    part("new").focus();
    void this.refresh();
  }

  #draw(): void {
    const selected = this.#selected, next = selected?.overview && nextPlan(this.topics.plans, selected.overview.meetings);
    const cards = this.#all.map((own) => card(own, own === selected, next, {
      select: () => this.#select(own.teacher.id),
      start: (plan) => void this.#start(plan),
      enter: () => void this.#enter(own.teacher),
      retry: () => void this.refresh(),
      forget: () => this.#forget(own.teacher.id),
    }));
    const focused = document.activeElement?.closest<HTMLElement>(".desk-card")?.dataset["class"];
    fill(part("cards"), ...cards);
    cards.find((item) => item.dataset["class"] === focused)?.querySelector("button")?.focus({ preventScroll: true });

    fill(this.#picker, ...this.#usable.map((own) => h("option", { value: own.teacher.id, selected: own === selected }, own.teacher.name)));
    this.#picker.hidden = !selected;
    part("for").hidden = !selected;
    this.topics.showProgress(selected?.overview, next);
  }
}
