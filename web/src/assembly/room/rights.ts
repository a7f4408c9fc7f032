// Who may act, and which kinds of action are closed to all others.

import { fill, h, setAttr, setText } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import type { RoomBase } from "../../clients/room-client/room-base";
import type { Grant, Lock, Person } from "../../clients/room-client/model";

const classes: readonly (readonly [Lock, Words])[] = [
  ["clients", Words.clients], ["network", Words.network], ["nodes", Words.nodes], ["cluster", Words.cluster],
];

type Who = "me" | "all";

/** Those to whom rights are given: all but who teaches, and who was sent out. */
export const students = (people: readonly Person[]): Person[] => people.filter((p) => !p.may.teach && !p.out);

export class Rights {
  readonly element = h("section", { class: "ql-p ql-rights" });
  /** Only me, or everyone. Neither is pressed while some people have rights of their own. */
  readonly choice = h("div", { class: "ql-who-acts" }, h("small", { "aria-hidden": "true" }, Words.whoMayAct));
  readonly #who: readonly (readonly [Who, HTMLButtonElement])[];
  readonly #locks = new Map<Lock, HTMLInputElement>();
  readonly #opens = h("span");
  readonly #drive = h("input", { type: "checkbox", class: "ql-check", change: () => this.#letAllAct(this.#drive.checked) });
  readonly #driveLabel = h("label", { class: "ql-tick" }, this.#drive, Words.allDrive);
  #was = "";

  constructor(private readonly room: RoomBase) {
    const button = (who: Who, label: string): readonly [Who, HTMLButtonElement] =>
      [who, h("button", { type: "button", class: "ql-b", click: () => this.give(who) }, label)];
    this.#who = [button("me", Words.onlyMe), button("all", Words.everyone)];
    const locks = classes.map(([lock, label]) => {
      const box = h("input", { type: "checkbox", class: "ql-check", change: () => this.#lock() });
      this.#locks.set(lock, box);
      return h("label", { class: "ql-tick" }, box, label);
    });
    const id = "ql-locks";
    this.choice.append(h("div", { class: "ql-seg", role: "group", "aria-label": Words.whoMayAct }, ...this.#who.map(([, b]) => b)));
    this.element.append(
      this.#driveLabel,
      h("button", { type: "button", class: "ql-b quiet", popovertarget: id }, icon("lock"), this.#opens),
      h("div", { id, popover: true, class: "ql-menu ql-over" }, h("h2", { class: "ql-h" }, Words.locks, h("small", {}, Words.locksHelp)), ...locks),
    );
  }

  update(): void {
    const { people, usual } = this.room, all = students(people), busy = all.filter(plays), lock = this.#locked(all), alone = people.filter((p) => p.may.teach).length < 2;
    const everyone = usual ? usual.act && all.every((p) => p.may.act) : all.length > 0 && all.every((p) => p.may.act);
    const who = everyone ? "all" : busy.length || usual?.act ? "some" : "me";
    const drive = everyone && (usual?.drive ?? all.every((p) => p.may.drive)), key = JSON.stringify([who, busy.length, lock, alone, drive]);
    if (key === this.#was) return;
    this.#was = key;
    for (const [of, b] of this.#who) {
      setAttr(b, "aria-pressed", String(of === who));
      if (of === "me") setText(b, alone ? Words.onlyMe : Words.onlyTeachers);
    }
    this.#driveLabel.hidden = !everyone;
    this.#drive.checked = drive;
    for (const [of, box] of this.#locks) box.checked = lock.includes(of);
    const labels = classes.filter(([of]) => lock.includes(of)).map(([, label]) => label);
    fill(this.#opens, labels.length ? Say.locked(labels.join(", ")) : Words.nothingLocked);
  }

  /** What is closed to everybody. A team may have other locks. */
  #locked(all: readonly Person[]): readonly Lock[] {
    const [first, ...rest] = all;
    return this.room.usual?.lock ?? (first ? first.may.lock.filter((l) => rest.every((p) => p.may.lock.includes(l))) : []);
  }

  /** Sets who may act. */
  give(who: Who): void {
    if (who === "all") this.#letAllAct(this.#drive.checked);
    else void this.room.grant("*", { act: false, lock: this.#chosen() });
  }

  #letAllAct(drive: boolean): void {
    void this.room.grant("*", { act: true, ...(drive ? { drive } : {}), lock: this.#chosen() });
  }

  #chosen(): Lock[] {
    return [...this.#locks].filter(([, box]) => box.checked).map(([of]) => of);
  }

  /** What somebody may stays as it is; only the locks change. Who has the network has locks of their own. */
  #lock(): void {
    const { room } = this, lock = this.#chosen(), all = students(room.people), alike = all.length > 0 && all.every((p) => p.may.act);
    const { act, drive } = room.usual ?? { act: alike, drive: alike && all.every((p) => p.may.drive) };
    // Nobody's node is to run by itself for the moment in between.
    const usual: Grant = { act, drive, own: act || all.some((p) => p.may.own && p.nodes.length > 0), lock }, others = new Map<string, number[]>();
    void room.grant("*", usual);
    for (const p of all) {
      const had = grantOf(p), own = p.nodes.length ? had.own : usual.own, grant = JSON.stringify(had.net === undefined ? { ...had, own, lock } : had);
      if (grant !== JSON.stringify(usual)) others.set(grant, [...(others.get(grant) ?? []), p.p]);
    }
    for (const [grant, to] of others) void room.grant(to, JSON.parse(grant) as Grant);
  }
}

/** Whether somebody can do anything to the run, or to its time. */
const plays = ({ may, nodes }: Person): boolean => may.act || may.drive || (may.net ?? 0) > 0 || (may.own && nodes.length > 0);

/** What somebody may, as it is given. */
export const grantOf = ({ may }: Person): Grant => ({ act: may.act, drive: may.drive, own: may.own, lock: may.lock, ...(may.net === undefined ? {} : { net: may.net }) });
