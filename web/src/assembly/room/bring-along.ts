// When someone follows a link out of their room's page, offers the way back. A host can also bring everyone along, under the same code.

import { h } from "../../base/dom/dom";
import * as Say from "../../base/words/invite";
import { Words } from "../../base/words/invite";
import { codeInGroups } from "./code";
import type { Lab } from "./door";
import { pageFor, share } from "./invite";
import { forgetMeeting } from "./meeting-exit";
import type { Refusal } from "../../clients/room-client/model";
import { describe } from "./own";
import { addressOf, isPage } from "../../clients/room-client/page-path";
import { kept } from "../../clients/room-client/passes";
import { hosting } from "./tab-marks";
import { action, showBanner } from "./title-row";

export async function offerToBring(code: string, element: HTMLElement): Promise<void> {
  const lab = element as Lab, pass = kept(code), room = pass && (await describe(pass));
  if (!pass || !room || lab.room) return;
  if (pass.class && (room.ended ?? room.gone)) return forgetMeeting(code);
  if (room.ended) return hosting.set(undefined);
  const href = isPage(room.page) ? addressOf(room.page, pass.code) : `/room/${pass.code}`;
  const back = h("a", { class: room.teaches ? "ql-b" : "ql-b main", href }, Words.backToRoom);
  if (!room.teaches) return showBanner(Say.leftRoom(codeInGroups(pass.code)), [back], () => hosting.set(undefined));
  if (!lab.figure?.player) await new Promise((alive) => lab.addEventListener("ql-alive", alive, { once: true }));
  const { figure } = lab, page = figure && pageFor(figure);
  if (!figure || !page) return;
  const bring = action(Words.bring, () => void share(figure, page, pass).catch((e: unknown) => showBanner((e as Refusal).say ?? (e as Error).message, [bring, back])), true);
  showBanner(Say.waiting(codeInGroups(pass.code), room.here ?? 0), [bring, back], () => hosting.set(undefined));
}
