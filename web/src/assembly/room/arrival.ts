// Joins the room that a page's URL names, without asking anything. If that fails, the page says why and starts its own run.

import { h } from "../../base/dom/dom";
import { Words } from "../../base/words/invite";
import { passFor } from "./admission";
import { attach } from "./attach";
import type { Lab } from "./door";
import { inviteDialogFor } from "./figure-invitation";
import type { Refusal } from "../../clients/room-client/model";
import { addressAlone, goToPage } from "../../clients/room-client/page-path";
import { inviting } from "./tab-marks";
import { action, pageActions, showBanner } from "./title-row";

/** lab: the page's <quorum-lab controls="full" room>. */
export async function arrive(code: string, element: HTMLElement): Promise<void> {
  const lab = element as Lab, actions = pageActions();
  const found = await passFor(code).catch((why: Refusal) => goOnAlone(code, lab, why));
  if (!found || !actions || goToPage(found.page, code)) return;
  const room = attach(found.pass, lab, actions);
  if (inviting.take() === code && lab.figure) inviteDialogFor(lab.figure).showRoom(room);
}

function goOnAlone(code: string, lab: Lab, { code: reason, say }: Refusal): undefined {
  const invitation = location.href, retry = reason === "down" || reason === "rate";
  const actions = retry ? [action(Words.tryAgain, () => location.replace(invitation))]
    : reason === "ended" ? [h("a", { class: "ql-b", href: `/room/${encodeURIComponent(code)}` }, Words.seeEnded)] : [];
  history.replaceState(history.state, "", addressAlone());
  showBanner(`${reason === "no room" ? Words.noRoom : say} ${Words.onYourOwn}`, actions);
  lab.removeAttribute("room");
  lab.renew();
  return undefined;
}
