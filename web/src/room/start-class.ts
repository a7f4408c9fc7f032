// The "Start class" button of a plan's page. It opens a room on the plan's first run, or takes the teacher's room there.

import { Engine } from "../engine/engine";
import { Words } from "../words/class";
import { InviteDialog } from "./invite-dialog";
import { addressOf } from "./page-path";
import { opened } from "./passes";
import { planRequest } from "./plan-request";
import { handOn, prepared } from "./ready";
import { chooseRoom } from "./room-choice";

export async function startClass(): Promise<void> {
  const ready = prepared(), part = ready.plan?.[ready.part ?? 0];
  // The second press of a double click must not open another room.
  if (!part || document.querySelector(".ql-invite")) return;
  await chooseRoom(new InviteDialog(Words.startClass), async (within) => {
    const engine = new Engine();
    const { request, place } = await planRequest(engine, part, ready).finally(() => engine.restart());
    const { code } = await opened(request, within);
    handOn(code, place);
    location.assign(addressOf(request.page, code));
  });
}
