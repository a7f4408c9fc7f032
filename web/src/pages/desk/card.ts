// One class on the desk. The selected one also shows what needs the teacher, and what comes next.

import { classPath, type Membership } from "../../clients/class-client/keys";
import type { Overview } from "../../clients/class-client/model";
import { h } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/icons";
import { codeInGroups } from "../../assembly/room/code";
import type { Refusal } from "../../clients/room-client/model";
import * as Say from "../../base/words/desk";
import { Words } from "../../base/words/desk";
import { dayName, weeks, type Plan } from "./progress";

/** Until the server has responded, it has neither overview nor refusal. It never has both. */
export interface OwnClass {
  readonly teacher: Membership;
  readonly overview?: Overview;
  readonly refusal?: Refusal;
}

export interface CardActions {
  readonly select: () => void;
  readonly start: (plan: Plan) => void;
  readonly enter: () => void;
  readonly retry: () => void;
  readonly forget: () => void;
}

/** The class was deleted, or its key replaced. It may come back from a backup, so only the teacher gives up the key. */
export const isLost = ({ refusal }: OwnClass): boolean => refusal?.code === "gone" || refusal?.code === "pass";

function standing(o: Overview, selected: boolean): string {
  if (o.now > o.termEnds) return Say.termEnded(dayName(o.termEnds, o.now));
  const last = o.meetings.at(-1);
  if (!last) return Words.notMet;
  if (selected) return Say.week(...weeks(o, o.meetings));
  return o.live ? Words.meetingNow : Say.lastMet(dayName(last.started, o.now));
}

function tasks(o: Overview): HTMLElement {
  const task = (sign: IconName, text: string, label: string): HTMLElement =>
    h("li", {}, icon(sign), h("span", {}, text), h("a", { href: classPath("teacher", o.id) }, label));
  const toReview = o.homework.reduce((sum, work) => sum + work.toReview, 0);
  return h("ul", { class: "desk-tasks" },
    toReview > 0 && task("text", Say.toReview(toReview), Words.open),
    o.requests.length > 0 && task("room", Say.asking(o.requests.length), Words.seeWho));
}

function nextStep(o: Overview, next: Plan | undefined, actions: CardActions): HTMLElement {
  const step = h("div", { class: "desk-next" });
  const main = (label: string, click: () => void): HTMLElement =>
    h("button", { type: "button", class: "ql-b main", click }, icon("play"), label);
  if (o.live) {
    const topic = o.meetings.find((m) => m.id === o.live)?.topics.at(-1);
    step.append(h("small", {}, Words.inProgress), h("p", {}, h("b", {}, topic?.title)), main(Words.returnToClass, actions.enter));
  } else if (next) {
    const topic = h("p", {}, h("b", {}, next.name), " ", h("small", {}, Say.minutes(next.minutes)));
    step.append(h("small", {}, Words.next), topic, main(Words.startClass, () => actions.start(next)));
  }
  step.append(h("a", { class: "ql-b", href: classPath("teacher", o.id) }, Words.gradebook));
  return step;
}

/** next is the selected class's next plan. */
export function card(own: OwnClass, selected: boolean, next: Plan | undefined, actions: CardActions): HTMLElement {
  const { teacher, overview, refusal } = own, name = h("bdi", {}, teacher.name);
  const title = isLost(own) ? name : h("button", { type: "button", "aria-pressed": String(selected), click: actions.select }, name);
  const item = h("li", { class: "desk-card", "data-class": teacher.id, "data-selected": selected },
    h("div", { class: "desk-name" }, h("h3", {}, title), h("code", {}, codeInGroups(teacher.code))));
  if (refusal) {
    const [label, click] = isLost(own) ? [Words.forget, actions.forget] : [Words.tryAgain, actions.retry];
    item.append(h("p", { class: "fault", role: "alert" }, refusal.say), h("button", { type: "button", class: "ql-b", click }, label));
  } else if (overview) {
    item.append(h("small", {}, `${Say.students(overview.students.length)} · ${standing(overview, selected)}`));
    if (selected) item.append(tasks(overview), nextStep(overview, next, actions));
  } else {
    item.append(h("small", {}, Words.loading));
  }
  return item;
}
