// Opens a class room on a figure's run, on the room's own page, or moves an open one to that run.

import { h } from "../dom/dom";
import type { Notice } from "../figure/notice";
import type { Player } from "../playback/player";
import * as Say from "../words/room";
import { Words } from "../words/room";
import type { Pass, Refusal } from "./model";
import { nickname, openKey } from "./nickname";
import { taught, type Own } from "./own";
import { openingFor } from "./run-opening";
import { opened } from "./passes";
import { handOn, prepared } from "./ready";

/** A room that nobody has been in for so long, in s, is of another lesson. */
const lasts = 3 * 3600;
/** Of so many rooms one can be chosen. */
const most = 2;

/** The lesson that the page's runs belong to, by its id: it is that lesson's own, or has one of its figures in the player. */
export const lessonOf = (): string => decodeURIComponent(/\/lessons\/([^/]+)$|\/play\/lesson\/([^/]+)\//.exec(location.pathname)?.slice(1).find(Boolean) ?? "");

/** Opens it, or has another go on with it, and goes there. Where that takes a key, it is asked for. */
export async function open(player: Player, notice: Notice, lesson: string, within?: Pass): Promise<void> {
  const { session, k, t, speed } = player, ready = prepared();
  // Whoever presses twice has meant one.
  notice.hide();
  try {
    const { opening, script } = await openingFor(session, k, t, speed, ready.plan?.[ready.part ?? 0]);
    const { code } = await opened({ ...opening, name: nickname.kept || Words.teacher, rules: ["adopt", "freeze"], lesson, view: ready.plan?.[ready.part ?? 0]?.view ?? [], key: openKey.kept }, within);
    handOn(code, { ...ready, ...(script ? { script } : {}) });
    location.assign(`/room/${code}`);
  } catch (e) {
    if ((e as Refusal).code === "key") askKey(notice, (e as Refusal).say, () => void open(player, notice, lesson));
    else notice.brief((e as Refusal).say ?? (e as Error).message);
  }
}

function askKey(notice: Notice, why: string, again: () => void): void {
  const key = h("input", { class: "ql-in", type: "password", required: true, autocomplete: "off", "aria-label": Words.openKey });
  const keep = (e: Event): void => {
    e.preventDefault();
    openKey.keep(key.value);
    again();
  };
  notice.put(h("form", { class: "ql-toast linked", submit: keep, keydown: (e) => e.stopPropagation() }, h("p", {}, why), key, h("button", { class: "ql-b main" }, Words.openRoom)));
  key.focus();
}

/** The rooms that this browser teaches in and may want to go on with. This device's clock doesn't matter while people are there. */
export async function recentRooms(): Promise<Own[]> {
  const now = Date.now() / 1000;
  return (await taught().catch(() => [])).filter((r) => !r.ended && (r.here || (!r.page && now - (r.used ?? 0) < lasts))).slice(0, most);
}

/** Opens a class room, after asking a teacher who already has one whether to use it. */
export async function openHere(player: Player, notice: Notice): Promise<void> {
  if (document.documentElement.hasAttribute("data-static")) return notice.show(Words.needsServer, false, { label: Words.dismiss, go: () => notice.hide() });
  const lesson = lessonOf();
  const rooms = await recentRooms();
  if (!rooms.length) return open(player, notice, lesson);
  const along = rooms.map(({ pass, people = 0 }, i) => h("button", { type: "button", class: i ? "ql-b" : "ql-b main", click: () => void open(player, notice, lesson, pass) }, Say.takeAlong(pass.code, people)));
  notice.put(h("div", { class: "ql-toast" }, h("p", {}, rooms.some((r) => r.people) ? Words.classWaits : Words.roomWaits), ...along, h("button", { type: "button", class: "ql-b", click: () => void open(player, notice, lesson) }, Words.anotherRoom)));
  along[0]?.focus();
}
