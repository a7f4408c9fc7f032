// Copies a room's run into a new room, on that room's own page.

import { h } from "../../base/dom/dom";
import type { Notice } from "../../figure/notice";
import type { Player } from "../../model/playback/player";
import { Words } from "../../base/words/room";
import type { Refusal } from "../../clients/room-client/model";
import { nickname, openKey } from "../../clients/room-client/nickname";
import { openingFor } from "./run-opening";
import { opened } from "../../clients/room-client/passes";

/** The lesson that the page's runs belong to, by its id: it is that lesson's own, or has one of its figures in the player. */
export const lessonOf = (): string => decodeURIComponent(/\/lessons\/([^/]+)$|\/play\/lesson\/([^/]+)\//.exec(location.pathname)?.slice(1).find(Boolean) ?? "");

/** Opens it and goes there. Where that takes a key, it is asked for. */
export async function open(player: Player, notice: Notice, lesson: string): Promise<void> {
  const { session, k, t, speed } = player;
  // Whoever presses twice has meant one.
  notice.hide();
  try {
    const { opening } = await openingFor(session, k, t, speed);
    const { code } = await opened({ ...opening, name: nickname.kept || Words.teacher, rules: ["adopt", "freeze"], lesson, key: openKey.kept });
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
