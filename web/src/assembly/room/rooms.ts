// The rooms of somebody who teaches: drawn from the passes that this browser has, and seen by nobody else.

import { fill, h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import * as Say from "../../base/words/class";
import { Words } from "../../base/words/class";
import { Words as Faces } from "../../base/words/faces";
import { codeInGroups } from "./code";
import type { Entry } from "../../clients/room-client/frames";
import { ending, saveTexts } from "./leaving";
import type { Pass, Refusal } from "../../clients/room-client/model";
import { taught, type Own } from "./own";
import { ask } from "../../clients/room-client/passes";
import { resultsLink } from "./results-link";

/** Fills a page's place for them, and shows it if there are any. */
export async function rooms(place: HTMLElement): Promise<void> {
  const list = place.querySelector("ul"), own = list ? await taught().catch(() => undefined) : undefined;
  if (!list || !own) return;
  place.hidden = own.length === 0;
  fill(list, ...own.map((room) => row(room, () => void rooms(place))));
}

function row({ pass, protocol = "", about = "", people = 0, here = 0, ended, until = 0 }: Own, again: () => void): HTMLElement {
  const { code } = pass, wrong = h("p", { class: "fault small", role: "alert" });
  const doing = (what: () => Promise<unknown>) => (): void => void what().catch((e: Refusal | Error) => fill(wrong, "say" in e ? e.say : e.message));
  const save = doing(() => saved(pass)), end = doing(() => ask("/rooms/end", pass).then(again));
  const time = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" }).format(until * 1000);
  return h("li", {},
    h("a", { class: "ql-typed", href: `/room/${code}` }, codeInGroups(code)),
    h("div", {}, h("b", {}, protocol), about ? h("p", {}, h("bdi", {}, about)) : null, h("small", { class: "dim" }, `${ended ? Faces.ended : Say.howManyHere(here, people)} · ${Say.keptUntil(time)}`), wrong),
    h("div", { class: "ql-ctl" },
      h("a", { class: ended ? "ql-b" : "ql-b main", href: `/room/${code}` }, Words.goIn),
      resultsLink(code),
      h("button", { type: "button", class: "ql-b", click: save }, icon("text"), Faces.saveSession),
      ended ? null : ending({ code, end, save })));
}

async function saved(pass: Pass): Promise<void> {
  const { e } = await ask<{ e: readonly Entry[] }>("/rooms/log", pass), { sessionsIn } = await import("../../clients/room-client/sessions");
  await saveTexts(pass.code, await sessionsIn(e));
}
