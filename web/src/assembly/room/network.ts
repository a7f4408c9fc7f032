// The network in one's hands: what is chosen in the picture, what can be done to it, and what is left of the budget.

import { targetOf, faultTools, isUsable, inFlight } from "../../features/actions/toolbar-actions";
import { fill, h } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/index";
import type { Ref } from "../../model/view/scene";
import { prose } from "../../model/engine/sentences";
import type { View } from "../../model/view/view";
import { unreported } from "../../clients/room-client/delivery";
import * as Say from "../../base/words/seat";
import { Words } from "../../base/words/seat";
import type { Lock, Room } from "../../clients/room-client/model";
import { Budget } from "./pips";

interface Doing {
  label: string;
  icon: IconName;
  line: string;
}

const classes: readonly (readonly [Lock, Words])[] = [["clients", Words.clients], ["nodes", Words.nodes], ["cluster", Words.cluster]];

export class Network {
  /** Above the picture, and under it. */
  readonly head = h("div", { class: "ql-net-head" });
  readonly element = h("div", { class: "ql-net" });
  readonly #chosen = h("p", { class: "ql-say", role: "status" });
  readonly #doings = h("div", { class: "ql-tap" });
  readonly #rights = h("dl", { class: "ql-left" });
  readonly #checks = h("ul", { class: "ql-inv" });
  readonly #wrong = h("p", { class: "fault small", role: "alert" });
  readonly #budget = new Budget();
  #told = "";
  #was = "";

  constructor(private readonly room: Room, private readonly command: () => void) {
    this.element.append(this.#chosen, this.#doings, this.#wrong, this.#rights, this.#checks);
  }

  update(): void {
    this.#tell();
    const { view } = this.room;
    if (!view) return;
    const ref = targetOf(view), all = this.#offered(view, ref), commands = view.narrow && this.room.why("command") === undefined;
    const key = JSON.stringify([ref, all, commands]);
    if (key === this.#was) return;
    this.#was = key;
    fill(this.#chosen, ref ? prose(Say.chosen(nameOf(ref, view)), view.nodes) : Words.nothingChosen);
    fill(this.#doings, ...all.map((d, i) => h("button", { type: "button", class: i ? "ql-b" : "ql-b main", click: () => void this.#do(d.line) }, icon(d.icon), d.label)),
      ...(commands ? [h("button", { type: "button", class: all.length ? "ql-b" : "ql-b main", click: this.command }, icon("send"), Words.command)] : []));
    fill(this.#wrong);
  }

  /** What one may, and whether the invariants hold: they are the referee. */
  #tell(): void {
    const { may, people, view } = this.room, team = may.net !== undefined, checks = view?.frame.invariants ?? [], broken = checks.filter((i) => !i.ok && !i.unjudged);
    const teacher = people.find((p) => p.may.teach)?.name ?? "";
    const key = JSON.stringify([may, teacher, broken.map((i) => i.name), checks.length > 0]);
    if (key === this.#told) return;
    this.#told = key;
    const serves = may.act && may.lock.includes("network") && !may.lock.includes("clients");
    const [heading, text] = team ? [Words.youHold, Words.holdText] : serves ? [Words.youServe, Words.serveText] : may.act ? [Words.youAct, Words.actText] : [Words.youLook, Words.lookText];
    fill(this.head, h("h2", {}, heading), h("p", { class: "dim" }, text));
    const closed = classes.filter(([lock]) => may.lock.includes(lock));
    fill(
      this.#rights,
      ...(may.net === undefined ? [] : [h("div", {}, h("dt", {}, Words.actionsLeft), h("dd", {}, this.#budget.draw(may.net)))]),
      ...(team || may.act ? closed.map(([, label]) => h("div", { class: "dim" }, h("dt", {}, label), h("dd", { class: "small" }, teacher ? h("bdi", {}, Say.lockedBy(teacher)) : Words.locked))) : []),
    );
    const verdict = broken.length ? broken.map((i) => h("li", { class: "no" }, icon("crash"), h("b", {}, i.title))) : checks.length ? [h("li", {}, icon("ok"), h("span", {}, Words.allHold, team ? h("small", {}, Words.breakOne) : null))] : [];
    fill(this.#checks, ...verdict);
  }

  /** What can be done to what is chosen, and is allowed. */
  #offered(view: View, ref: Ref | undefined): Doing[] {
    if (!ref) return [];
    const all: Doing[] = faultTools.flatMap((d) => {
      const line = isUsable(d, view) ? d.line(view) : undefined;
      return line ? [{ label: d.label(view), icon: d.icon, line }] : [];
    });
    if (ref.kind === "link") {
      const on = inFlight(view).find((f) => (f.from === ref.from && f.to === ref.to) || (f.from === ref.to && f.to === ref.from));
      if (on) all.push({ label: Say.dropOn(on.kind), icon: "drop", line: `drop ${on.id}` });
    }
    return all.filter((d) => this.room.why(d.line) === undefined);
  }

  async #do(line: string): Promise<void> {
    const why = await this.room.act(line);
    fill(this.#wrong, unreported(why) || null);
  }
}

function nameOf(ref: Ref, view: View): string {
  if (ref.kind === "node") return ref.id;
  if (ref.kind === "link") return Say.linkOf(ref.from, ref.to);
  const m = view.run.message(ref.id);
  return m ? Say.messageOf(m.send.kind, m.from, m.send.to) : ref.id;
}
